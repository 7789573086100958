/**
 * An item from its claim to the end of its delivery. The handler has a {@code TakenItem}, and
 * {@code DeliveryEnd} acknowledges it, or gives it back for a retry or as a dead letter ({@code
 * GiveBack}). Not API.
 */
@NullMarked
package io.cornerstone.recipes.queue.internal.delivery;

import org.jspecify.annotations.NullMarked;
