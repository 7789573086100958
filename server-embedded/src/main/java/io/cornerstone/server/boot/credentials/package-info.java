/**
 * Creates the TLS parts and the tokens of a server from its configuration. That includes the
 * certificate that a server signs for itself. The handshakes are in {@code tls}, and the rules for
 * callers in {@code boot}.
 */
@NullMarked
package io.cornerstone.server.boot.credentials;

import org.jspecify.annotations.NullMarked;
