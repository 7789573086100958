/**
 * Batches socket writes and wake-ups of threads, in client and server. Not part of the public API.
 */
@NullMarked
package io.cornerstone.protocol.batch;

import org.jspecify.annotations.NullMarked;
