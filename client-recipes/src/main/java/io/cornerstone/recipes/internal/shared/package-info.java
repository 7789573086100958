/** What the recipes attach to a session keeper, and so share. Not API. */
@NullMarked
package io.cornerstone.recipes.internal.shared;

import org.jspecify.annotations.NullMarked;
