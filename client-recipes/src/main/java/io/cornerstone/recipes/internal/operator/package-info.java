/**
 * What the command line and the console may do with recipes, beside reading their layout. These
 * classes use the recipes' own transactions and meters, so an operator's command changes and counts
 * as a recipe does. No recipe uses them.
 */
@NullMarked
package io.cornerstone.recipes.internal.operator;

import org.jspecify.annotations.NullMarked;
