/** The recipes with many instances. */
@NullMarked
package io.cornerstone.recipes.fleet;

import org.jspecify.annotations.NullMarked;
