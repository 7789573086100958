package io.cornerstone.recipes.internal.layout;

import java.time.Instant;

/**
 * Why a delivery of an item or a run of a timer has failed, as {@link FailureFormat} stores it.
 * Users get the same components as a {@code queue.ItemFailure}, which describes them.
 */
public record StoredFailure(String error, Instant time, String worker, int delivery) {}
