/**
 * Keeps the store below its quota. {@code Compactor} deletes history that is older than a span of
 * time, and {@code QuotaCheck} warns of a store that fills up. Not API.
 */
@NullMarked
package io.cornerstone.recipes.internal.quota;

import org.jspecify.annotations.NullMarked;
