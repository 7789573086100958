/**
 * A rate limit that processes share. Not part of the API.
 *
 * <h2>A permit</h2>
 *
 * <p>A {@code Limiter} serves the callers of one process in order. Each permit costs a fixed
 * interval of time, and {@code Reservations} gets spans of time from one key.
 */
@NullMarked
package io.cornerstone.recipes.limiter.internal;

import org.jspecify.annotations.NullMarked;
