/**
 * Reads and makes what TLS needs, for client, server and tools alike. Not part of the API: it can
 * change in any release.
 *
 * <ul>
 *   <li>{@code PemFile}, {@code TlsManagers}, {@code Reloaded}: certificates, keys and revocation
 *       lists, and again when their files change.
 *   <li>{@code SecretCertificates}: a key and its certificate from a shared secret.
 * </ul>
 */
@NullMarked
package io.cornerstone.internal.tls;

import org.jspecify.annotations.NullMarked;
