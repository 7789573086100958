/**
 * Reads the text that people type and save, and writes text for them, for client, server and tools
 * alike. Not part of the API: it can change in any release.
 *
 * <ul>
 *   <li>{@code Log}, {@code Printable}: the logger of all modules, and the escapes for the text of
 *       users.
 *   <li>{@code TextFile}, {@code Typed}, {@code FileNames}: text in UTF-8, values with spaces and
 *       quotes around them, paths without a locale.
 *   <li>{@code TokenText}, {@code TokenFile}: tokens of another issuer; {@code TokenText} also
 *       hides them in messages.
 *   <li>{@code PasswordFile}: a password that another program replaces.
 *   <li>{@code PasswordHint}: a likely typing error in a refused password.
 *   <li>{@code EtcdctlVariables}: the switches of etcdctl for TLS, and warnings of variables that
 *       work differently here.
 *   <li>{@code Spelling}: the setting that a misspelled name was meant to be.
 *   <li>{@code GoDuration} reads durations, and {@code Durations} writes them.
 * </ul>
 *
 * <p>{@code io.cornerstone.internal.yaml} parses YAML for the client and the program. Its library
 * is optional, and the server does not use it.
 */
@NullMarked
package io.cornerstone.internal.text;

import org.jspecify.annotations.NullMarked;
