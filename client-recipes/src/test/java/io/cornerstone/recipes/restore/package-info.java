/** The client and all recipes on a cluster that is restored from a backup or loses its data. */
@NullMarked
package io.cornerstone.recipes.restore;

import org.jspecify.annotations.NullMarked;
