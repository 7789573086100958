/**
 * Reads what people type and save, for client, server and tools alike: text files, PEM, endpoints,
 * durations and DNS records. Not part of the API: it can change in any release.
 *
 * <h2>The readers</h2>
 *
 * <ul>
 *   <li>{@code TextFile}, {@code Typed}, {@code FileNames}: text in UTF-8, values with spaces and
 *       quotes around them, paths without a locale.
 *   <li>{@code PemFile}, {@code TlsManagers}, {@code Reloaded}: certificates, keys and revocation
 *       lists, and again when their files change.
 *   <li>{@code Endpoints}, {@code HostChannels}, {@code HostLookups}: lists of endpoints; host
 *       names within a deadline, also those that {@code java.net.URI} and gRPC refuse, such as
 *       {@code etcd_1}. {@code ProxiedHosts} names the proxy of a host in failures.
 *   <li>{@code TokenText}, {@code TokenFile}: tokens of another issuer; {@code TokenText} also
 *       hides them in messages.
 *   <li>{@code EtcdctlVariables}: the switches of etcdctl for TLS, and warnings of variables that
 *       work differently here.
 *   <li>{@code PasswordFile}: a password that another program replaces.
 *   <li>{@code PasswordHint}: a likely typing error in a refused password.
 *   <li>{@code GoDuration}, {@code Dns}: durations; SRV and address records.
 * </ul>
 *
 * <p>{@code io.cornerstone.internal.yaml} parses YAML for the client and the program. Its library
 * is optional, and the server does not use it.
 */
@NullMarked
package io.cornerstone.internal.input;

import org.jspecify.annotations.NullMarked;
