/**
 * Reads what people type and save, for client, server and tools alike: text files, PEM, endpoints,
 * durations and DNS records. Not part of the API: it can change in any release.
 */
@NullMarked
package io.cornerstone.internal.input;

import org.jspecify.annotations.NullMarked;
