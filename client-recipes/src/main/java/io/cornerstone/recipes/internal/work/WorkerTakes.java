package io.cornerstone.recipes.internal.work;

/**
 * How one of our own workers takes items. Unlike an application that takes items itself, a worker
 * leaves an item in the queue while that item must not run beside another one of this process.
 *
 * @param attempts says when the worker gives an item up
 * @param keepsOrder whether later items must wait behind an item that is left in the queue
 */
public record WorkerTakes(Attempts attempts, boolean keepsOrder) {}
