/**
 * Contention for locks, permits and leaderships. Not API. {@link
 * io.cornerstone.recipes.internal.contention.Contender} acquires them; {@link
 * io.cornerstone.recipes.internal.contention.OwnedKey} holds them.
 */
@NullMarked
package io.cornerstone.recipes.internal.contention;

import org.jspecify.annotations.NullMarked;
