/**
 * Scheduled jobs: their keys, the plan of what runs next, and the runs.
 *
 * <h2>A scheduled job</h2>
 *
 * <p>{@code JobKeys} has the keys ({@code docs/internals/jobs.md}), {@code job.internal.layout}
 * their values, and {@code internal.layout.schedule} the expressions.
 *
 * <ol>
 *   <li>{@code Scheduler} follows the keys of all jobs with one watch, and keeps a {@code JobCopy}
 *       of each. {@code Declarations} announces the jobs of this instance, and {@code Alarms} wakes
 *       them at their due times.
 *   <li>{@code Planner} is pure: from a job's {@code JobState} and the time, it decides the next
 *       {@code Change}. {@code TrustedTimes} first leaves out what a wrong clock has written.
 *   <li>{@code Job} waits for its turn by {@code Preference} and the limit of running jobs. One
 *       transaction then compares the state, writes the change and creates the key of a hold.
 *   <li>{@code RunningJob} runs the work under that hold, records the outcome and releases the
 *       hold. An attempt with neither an outcome nor a hold was cut off. One with both has timed
 *       out, or {@code JobStore} has stopped it: it is stuck until its work returns.
 * </ol>
 */
@NullMarked
package io.cornerstone.recipes.job.internal;

import org.jspecify.annotations.NullMarked;
