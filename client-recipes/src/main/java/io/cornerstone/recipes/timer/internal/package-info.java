/**
 * Timers by key: the writes of their state, and the worker that runs them.
 *
 * <h2>A timer</h2>
 *
 * <p>{@code internal.layout.TimerKeys} has the keys ({@code docs/internals/queues.md}). A timer is
 * one {@code TimerState}, which is pure, and at most one item of a queue.
 *
 * <ol>
 *   <li>{@code TimerUpdate} reads, compares and writes the state for a call such as {@code set} or
 *       {@code pause}. It skips the read if {@code LastCreation} expects a new timer. {@code
 *       TimerWrites} replaces the item while it is delayed; a ready item may be running, and is
 *       only marked as outdated.
 *   <li>{@code TimerWorker} takes items in the same {@code Lanes} as a queue's worker. The claim
 *       reads the state in place of a payload.
 *   <li>{@code ClaimedTimer} ends the delivery: it compares the state, and replaces the item by one
 *       for the retry or the next due time.
 *   <li>{@code ClockMarks} takes back the times that a fast clock has stored. {@code DueTimes} has
 *       the rules that timers share with jobs, and {@code ScheduleText} is the one parser of stored
 *       schedules.
 * </ol>
 */
@NullMarked
package io.cornerstone.recipes.timer.internal;

import org.jspecify.annotations.NullMarked;
