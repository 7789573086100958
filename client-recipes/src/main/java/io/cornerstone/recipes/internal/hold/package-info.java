/**
 * What happens between the admission to a lock, permit or leadership and its release. {@code
 * OwnedKey} is the hold, {@code LossWatch} reports its loss, and {@code ReleaseRequests} asks its
 * holder to release. {@code HeldWork} runs work under any hold, also that of a partition or a queue
 * item, and stops it in time. Not part of the API.
 */
@NullMarked
package io.cornerstone.recipes.internal.hold;

import org.jspecify.annotations.NullMarked;
