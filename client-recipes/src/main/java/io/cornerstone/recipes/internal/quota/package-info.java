/** Warnings of a store that nears its quota, for applications and tools. */
@NullMarked
package io.cornerstone.recipes.internal.quota;

import org.jspecify.annotations.NullMarked;
