/**
 * Optimistic transactions: a body that is repeated until it commits without a conflict.
 *
 * <pre>{@code
 * StmKey<Long> visits = StmKey.of("visits", Codec.DECIMAL);
 * long count = Stm.of(client).call(tx -> {
 *   long next = tx.get(visits).orElse(0L) + 1;
 *   tx.put(visits, next);
 *   return next;
 * });
 * }</pre>
 */
@NullMarked
package io.cornerstone.client.stm;

import org.jspecify.annotations.NullMarked;
