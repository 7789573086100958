/** Compares the recipes with Curator's. */
@NullMarked
package io.cornerstone.benchmarks.recipes;

import org.jspecify.annotations.NullMarked;
