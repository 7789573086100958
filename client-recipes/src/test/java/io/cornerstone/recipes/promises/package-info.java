/**
 * Tries what the Javadoc of the recipes promises while closing, in a backlog, and from inside work.
 */
@NullMarked
package io.cornerstone.recipes.promises;

import org.jspecify.annotations.NullMarked;
