/** What the coordinator may do with a configuration, and users may not. Not API. */
@NullMarked
package io.cornerstone.recipes.config.internal;

import org.jspecify.annotations.NullMarked;
