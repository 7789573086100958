/**
 * Reads endpoints and finds their hosts, for client, server and tools alike. Not part of the API:
 * it can change in any release.
 *
 * <ul>
 *   <li>{@code Endpoints}, {@code PlainEndpoints}, {@code UrlLogins}: lists of endpoints, those
 *       without encryption, and the logins in them.
 *   <li>{@code HostChannels}, {@code HostLookups}: host names within a deadline, also those that
 *       {@code java.net.URI} and gRPC refuse, such as {@code etcd_1}. {@code ProxiedHosts} names
 *       the proxy of a host in failures.
 *   <li>{@code Dns}: SRV and address records.
 * </ul>
 */
@NullMarked
package io.cornerstone.internal.net;

import org.jspecify.annotations.NullMarked;
