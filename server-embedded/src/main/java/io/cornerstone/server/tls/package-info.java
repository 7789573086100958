/**
 * Encrypted connections: the certificates and checks of both sides, and the handshake, before a
 * connection is handed to its protocol.
 *
 * <h2>An encrypted connection</h2>
 *
 * <ol>
 *   <li>{@code http.SharedPort} creates the handlers of a new connection. {@code FirstRecord} waits
 *       for its first byte, which tells whether it is encrypted.
 *   <li>{@code Handshake} waits for the end of the handshake. Meanwhile {@code CertificateCheck}
 *       verifies the certificate of the caller.
 *   <li>{@code http.FirstBytes} hands the connection to gRPC or to the HTTP handlers, as it does
 *       without encryption.
 * </ol>
 *
 * <p>{@code TlsDialer} opens the connections to other members. Both sides ask {@code Reloaded} for
 * the certificates, which reads changed files again.
 */
@NullMarked
package io.cornerstone.server.tls;

import org.jspecify.annotations.NullMarked;
