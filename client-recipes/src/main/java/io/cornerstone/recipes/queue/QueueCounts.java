package io.cornerstone.recipes.queue;

/**
 * The numbers of items in a {@link WorkQueue}, all at the same revision.
 *
 * @param waiting items that can be taken, including those whose delay or back-off has ended
 * @param taken items that are being handled by a worker
 * @param delayed items that cannot be taken yet
 * @param dead dead letters
 */
public record QueueCounts(long waiting, long taken, long delayed, long dead) {}
