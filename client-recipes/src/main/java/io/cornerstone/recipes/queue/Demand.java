package io.cornerstone.recipes.queue;

import io.cornerstone.recipes.internal.work.WorkerTakes;
import org.jspecify.annotations.Nullable;

/**
 * What the callers of a process want from one attempt of {@link Claims}.
 *
 * @param count the most items to take
 * @param isLastTry whether a caller gives up if there is no item, so that none may be overlooked
 * @param worker null if the application takes the items itself, and so gets suspects like others
 * @param yieldsTo the attempt takes nothing if it finds only items for so many other consumers
 */
record Demand(int count, boolean isLastTry, @Nullable WorkerTakes worker, int yieldsTo) {}
