/**
 * Leases: grant, keep alive, revoke, read.
 *
 * <pre>{@code
 * CompletableFuture<PutResult> invited = client.leases().grant(Duration.ofMinutes(1))
 *     .thenCompose(lease ->
 *         client.kv().put("invitations/7", "open", PutOptions.DEFAULT.withLease(lease.id())));
 * }</pre>
 */
@NullMarked
package io.cornerstone.client.lease;

import org.jspecify.annotations.NullMarked;
