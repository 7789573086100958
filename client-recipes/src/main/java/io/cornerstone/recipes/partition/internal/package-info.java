/**
 * Shares partitions among the instances of an application. Not part of the API.
 *
 * <h2>A partition</h2>
 *
 * <p>{@code internal.layout} has the keys, which {@code cli} reads too.
 *
 * <ol>
 *   <li>{@code PartitionMember} keeps the key of this instance, and follows all members and owners.
 *       {@code Roster} decodes each of their keys once.
 *   <li>{@code Assignment} is pure: it derives each member's share from the list of members. There
 *       is no leader and no stored plan.
 *   <li>{@code Ownership} gives up and claims partitions in batches, with one request at a time.
 *       {@code PartitionWork} runs the user's code under an {@code OwnedPartition}. {@code
 *       FailureReport} stores its errors for the tools. After a change of the count, {@code
 *       Generations} tells which checkpoints are current, and {@code CountChange} converts them.
 * </ol>
 */
@NullMarked
package io.cornerstone.recipes.partition.internal;

import org.jspecify.annotations.NullMarked;
