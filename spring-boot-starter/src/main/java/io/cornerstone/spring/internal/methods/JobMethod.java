package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.spring.ScheduledJob;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;

/** A method with {@link ScheduledJob}. */
final class JobMethod implements BackgroundMethod {
  private final Method method;
  private final String name;
  private final JobOptions options;

  /** Empty if the job is switched off. */
  private final Optional<Schedule> schedule;

  JobMethod(Class<?> beanType, Method method, ScheduledJob annotation, Environment environment) {
    Methods.requireInterceptable(ScheduledJob.class, method);
    List<Class<?>> parameters = SuspendMethods.parameters(method);
    if (!Methods.isProcedure(method)
        || !(parameters.isEmpty() || parameters.equals(List.of(JobRun.class)))) {
      throw Methods.refused(
          ScheduledJob.class, method, "the method must take nothing or a JobRun, and return void");
    }
    Methods.requireOwnCalls(
        ScheduledJob.class, method, beanType, "runs would succeed without their work");
    Attributes attributes = new Attributes(ScheduledJob.class, method, environment);
    this.method = method;
    this.name = attributes.read(annotation.value(), Attributes::fixedName);
    this.schedule = scheduleOf(annotation, attributes);
    this.options = optionsOf(annotation, attributes);
  }

  private static Optional<Schedule> scheduleOf(ScheduledJob annotation, Attributes attributes) {
    String cron = attributes.read(annotation.cron(), String::trim);
    String every = attributes.read(annotation.every(), String::trim);
    String quartz = attributes.read(annotation.quartz(), String::trim);
    long texts = Stream.of(cron, every, quartz).filter(text -> !text.isEmpty()).count();
    if ((cron + every + quartz).equals(Scheduled.CRON_DISABLED)) {
      return Optional.empty();
    }
    if (texts != (annotation.onDemand() ? 0 : 1)) {
      throw Methods.refused(
          ScheduledJob.class,
          attributes.method(),
          "set either cron or every, or else quartz or onDemand");
    }
    if (annotation.onDemand()) {
      if (!attributes.read(annotation.zone(), String::isBlank)) {
        throw Methods.refused(ScheduledJob.class, attributes.method(), "onDemand has no zone");
      }
      return Optional.of(Schedule.onDemand());
    }
    if (!every.isEmpty()) {
      if (!attributes.read(annotation.zone(), String::isBlank)) {
        throw Methods.refused(
            ScheduledJob.class,
            attributes.method(),
            "every has no zone; for a time of day, use cron");
      }
      return Optional.of(
          attributes.read(annotation.every(), text -> Schedule.every(Attributes.duration(text))));
    }
    ZoneId zone =
        attributes.read(
            annotation.zone(),
            text -> text.isBlank() ? ZoneId.systemDefault() : ZoneId.of(text.trim()));
    return Optional.of(
        quartz.isEmpty()
            ? attributes.read(annotation.cron(), text -> withAnyTime(Schedule.cron(text, zone)))
            : attributes.read(
                annotation.quartz(), text -> withAnyTime(Schedule.quartz(text, zone))));
  }

  /** The coordinator would refuse it too, but later, and without the name of the method. */
  private static Schedule withAnyTime(Schedule schedule) {
    if (schedule.next(Instant.MIN).isEmpty()) {
      throw new IllegalArgumentException(
          "it is never due, since no date matches it; correct it, or write \"-\" to switch the job"
              + " off, or set onDemand for a job without due times");
    }
    return schedule;
  }

  private static JobOptions optionsOf(ScheduledJob annotation, Attributes attributes) {
    Duration delay = attributes.read(annotation.retryDelay(), Attributes::positiveDuration);
    JobOptions options = JobOptions.DEFAULT;
    options =
        attributes.set(
            options, annotation.timeout(), Attributes::duration, JobOptions::withTimeout);
    options =
        attributes.set(options, annotation.repeats(), Attributes::number, JobOptions::withRepeats);
    options =
        attributes.set(options, annotation.catchUp(), Attributes::number, JobOptions::withCatchUp);
    return attributes.set(
        options,
        annotation.retries(),
        Attributes::number,
        (old, count) -> old.withRetries(count, delay));
  }

  boolean isSwitchedOff() {
    return schedule.isEmpty();
  }

  @Override
  public Map<String, Object> settings() {
    return Map.of("schedule", schedule.orElseThrow().toString());
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Supplier<Registration> bind(ConfigurableListableBeanFactory beans, String beanName) {
    BeanCall call = new BeanCall(beans, beanName, method);
    JobRun.Work work = run -> call.invokeUnder(run.hold(), run);
    return () ->
        beans.getBean(Coordinator.class).schedule(name, schedule.orElseThrow(), options, work)
            ::close;
  }
}
