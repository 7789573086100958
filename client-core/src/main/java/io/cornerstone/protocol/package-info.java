/**
 * The errors of etcd's protocol: {@link io.cornerstone.protocol.EtcdError} has those that a client
 * can see, and {@link io.cornerstone.protocol.StatusCode} the statuses of gRPC.
 */
@NullMarked
package io.cornerstone.protocol;

import org.jspecify.annotations.NullMarked;
