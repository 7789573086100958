package io.cornerstone.spring;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a singleton bean at each due time, on one of the instances, as {@link
 * Coordinator#schedule} does.
 *
 * <pre>{@code
 * @ScheduledJob(value = "invoices", cron = "0 2 * * MON-FRI", zone = "Europe/Berlin")
 * public void bill(JobRun run) { … }
 * }</pre>
 *
 * <p>The method returns {@code void}, and has no parameter or a {@link JobRun}. A run that a
 * shutdown or a crash cuts off is repeated, so running twice must be harmless. The job begins when
 * the application is ready, and keeps the JVM alive. All attributes may contain properties as
 * {@code ${…}}; durations need a unit, as in {@code 30s}.
 *
 * <p>Actuator's endpoint {@code cornerstone} reads {@code nextRun}, {@code lastOutcome}, {@code
 * lastSuccess}, {@code runningOn} and {@code paused} of each job from the cluster, and leaves out
 * those without a value. If the cluster does not answer within a second, the job has the field
 * {@code error} instead. A job that you schedule through the API appears there within ten seconds.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface ScheduledJob {
  /** The name of the job. The cluster keeps its history and its next due time under this name. */
  String value();

  /**
   * The due times, as in {@link Schedule#cron}. With {@code -}, this instance does not run the job.
   * Set one of this, {@link #quartz}, {@link #every} and {@link #onDemand}.
   */
  String cron() default "";

  /** As {@link #cron}, in the dialect of {@link Schedule#quartz}. */
  String quartz() default "";

  /**
   * The time zone of {@link #cron} or {@link #quartz}. By default it is the JVM's, as for
   * {@code @Scheduled}.
   */
  String zone() default "";

  /**
   * The time between due times, as in {@link Schedule#every}; or {@code -}, as for {@link #cron}.
   */
  String every() default "";

  /**
   * Whether the job has no due times, and runs only after {@code coordinator.job(name).runNow()}.
   * With {@code cron = "-"} too, this instance does not run it.
   */
  boolean onDemand() default false;

  /** The time after which a run is interrupted. By default there is no limit. */
  String timeout() default "";

  /** How often a run that throws or times out is tried again. */
  String retries() default "0";

  /** The pause before each of the {@link #retries}. */
  String retryDelay() default "1m";

  /** As in {@link JobOptions#withRepeats}: how often a run that was cut off is repeated. */
  String repeats() default "";

  /** As in {@link JobOptions#withCatchUp}: how many missed times run after all were down. */
  String catchUp() default "";
}
