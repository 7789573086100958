package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.http.ResponseEntity;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.context.request.async.DeferredResult;
import reactor.core.publisher.Mono;

@SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // The starter finds them by reflection.
class WrongAnnotationsIT {
  static class Private {
    @UnderLock("a")
    private void run() {}
  }

  static class Final {
    @LeaderOnly("a")
    public final void run() {}
  }

  static class Deferred {
    @UnderLock("a")
    public Future<String> run() {
      return new CompletableFuture<>();
    }
  }

  static class AtConstruction {
    @PostConstruct
    @UnderLock("a")
    public void run() {
      throw new AssertionError("it ran without the lock");
    }
  }

  static class AtDestruction {
    @PreDestroy
    @LeaderOnly("a")
    public void run() {}
  }

  static class MissingErrorHandler {
    @QueueListener(value = "a", errorHandler = "absent")
    public void run(String item) {}
  }

  static class Initializing implements InitializingBean {
    @Override
    @UnderLock("a")
    public void afterPropertiesSet() {}
  }

  @Retention(RetentionPolicy.RUNTIME)
  @UnderLock("a")
  @interface Exclusive {}

  @Exclusive
  static class OnTheClass {}

  static class DeferredByTheWebServer {
    @UnderLock("a")
    public DeferredResult<String> run() {
      return new DeferredResult<>();
    }
  }

  static class DeferredBody {
    @UnderLock("a")
    public ResponseEntity<Callable<String>> run() {
      return ResponseEntity.ok(() -> "later");
    }
  }

  static class Listener {
    @QueueListener("a")
    public void run(String item) {}
  }

  @Async
  static class AsyncHeir extends Listener {}

  static class NoBraces {
    @UnderLock("'orders/' + #id")
    public void run(String id) {}
  }

  static class BrokenExpression {
    @UnderLock("orders/#{#id +}")
    public void run(String id) {}
  }

  static class BrokenTimeout {
    @UnderLock(value = "a", timeout = "soon")
    public void run() {}
  }

  static class NegativeTimeout {
    @UnderLock(value = "a", timeout = "-1s")
    public void run() {}
  }

  static class TimeoutWithoutUnit {
    @UnderLock(value = "a", timeout = "3")
    public void run() {}
  }

  static class Unskippable {
    @LeaderOnly("a")
    public int run() {
      return 1;
    }
  }

  static class MissingProperty {
    @QueueListener("${absent}")
    public void run(String item) {}
  }

  static class NoParameter {
    @QueueListener("a")
    public void run() {}
  }

  static class SkippingListener {
    @QueueListener("a")
    @LeaderOnly("a")
    public void run(String item) {}
  }

  static class JobWithoutTimes {
    @ScheduledJob("a")
    public void run() {}
  }

  static class JobWithWrongHour {
    @ScheduledJob(value = "a", cron = "0 24 * * *")
    public void run() {}
  }

  static class JobForApril31 {
    @ScheduledJob(value = "a", cron = "0 2 31 4 *")
    public void run() {}
  }

  static class JobWithWrongQuartzDay {
    @ScheduledJob(value = "a", quartz = "0 0 2 ? * 0")
    public void run() {}
  }

  static class JobWithWrongZone {
    @ScheduledJob(value = "a", cron = "0 2 * * *", zone = "Europe/Berln")
    public void run() {}
  }

  static class PeriodWithZone {
    @ScheduledJob(value = "a", every = "24h", zone = "Europe/Berlin")
    public void run() {}
  }

  static class JobWithoutUnit {
    @ScheduledJob(value = "a", every = "5000")
    public void run() {}
  }

  static class JobWithParameter {
    @ScheduledJob(value = "a", every = "5s")
    public void run(String day) {}
  }

  static class AsyncJob {
    @ScheduledJob(value = "a", every = "5s")
    @Async
    public void run() {}
  }

  static class JobOnEachInstance {
    @ScheduledJob(value = "a", every = "5s")
    @Scheduled(fixedDelay = 5000)
    public void run() {}
  }

  static class NoPartition {
    @Partitioned(value = "a", count = "4")
    public void run() {}
  }

  static class NoPartitions {
    @Partitioned(value = "a", count = "0")
    public void run(int partition) {}
  }

  static class ShrinkingBackoff {
    @QueueListener(value = "a", backoff = "10m")
    public void run(String item) {}
  }

  static class CrowdedQueue {
    @QueueListener(value = "a", concurrency = "2147483647")
    public void run(String item) {}
  }

  static class CrowdedTimers {
    @TimerListener(value = "a", concurrency = "1000001")
    public void run(String payload) {}
  }

  static class PrefetchOfOneDelivery {
    @TimerListener(value = "a", deliveriesMax = "1", prefetch = "10")
    public void run(String payload) {}
  }

  static class NegativeDeliveries {
    @QueueListener(value = "a", deliveriesMax = "-1")
    public void run(String item) {}
  }

  static class Job {
    @ScheduledJob(value = "a", every = "5s")
    public void run() {}
  }

  @EnableScheduling
  static class SkippedMono {
    @Scheduled(fixedDelay = 5000)
    @LeaderOnly("a")
    public Mono<Void> run() {
      return Mono.empty();
    }
  }

  static class NoName {
    @UnderLock
    public void run() {}
  }

  static class NameAndNames {
    @UnderLock(value = "a", names = "b")
    public void run() {}
  }

  static class HoldTimeoutWithoutUnit {
    @UnderLock(value = "a", holdTimeout = "300")
    public void run() {}
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        Arguments.of(Private.class, "must not be private"),
        Arguments.of(Final.class, "static or final"),
        Arguments.of(Deferred.class, "before it returns"),
        Arguments.of(DeferredByTheWebServer.class, "before it returns"),
        Arguments.of(DeferredBody.class, "before it returns"),
        Arguments.of(AtConstruction.class, "ApplicationRunner"),
        Arguments.of(AtDestruction.class, "without the bean's proxy"),
        Arguments.of(MissingErrorHandler.class, "no QueueErrorHandler bean named absent"),
        Arguments.of(NoBraces.class, "needs braces"),
        Arguments.of(NoName.class, "the name is empty"),
        Arguments.of(NameAndNames.class, "either value or names"),
        Arguments.of(HoldTimeoutWithoutUnit.class, "300 has no unit"),
        Arguments.of(BrokenExpression.class, "is invalid"),
        Arguments.of(BrokenTimeout.class, "soon"),
        Arguments.of(NegativeTimeout.class, "must not be negative"),
        Arguments.of(TimeoutWithoutUnit.class, "3 has no unit"),
        Arguments.of(Unskippable.class, "void or Optional"),
        Arguments.of(MissingProperty.class, "absent"),
        Arguments.of(NoParameter.class, "one parameter"),
        Arguments.of(JobWithoutTimes.class, "either cron or every"),
        Arguments.of(JobWithWrongHour.class, "hour"),
        Arguments.of(JobForApril31.class, "to switch the job off"),
        Arguments.of(JobWithWrongQuartzDay.class, "from 1 to 7"),
        Arguments.of(JobWithWrongZone.class, "Europe/Berln"),
        Arguments.of(PeriodWithZone.class, "use cron"),
        Arguments.of(JobWithoutUnit.class, "5000 has no unit"),
        Arguments.of(JobWithParameter.class, "nothing or a JobRun"),
        Arguments.of(AsyncJob.class, "without their work"),
        Arguments.of(JobOnEachInstance.class, "remove @Scheduled"),
        Arguments.of(NoPartition.class, "must take an int"),
        Arguments.of(NoPartitions.class, "\"0\" is invalid"),
        Arguments.of(ShrinkingBackoff.class, "\"10m\" is invalid"),
        Arguments.of(CrowdedQueue.class, "from 1 to 1000000"),
        Arguments.of(CrowdedTimers.class, "from 1 to 1000000"),
        Arguments.of(PrefetchOfOneDelivery.class, "at least two deliveries"),
        Arguments.of(NegativeDeliveries.class, "must not be negative"),
        Arguments.of(SkippedMono.class, "void or Optional"),
        Arguments.of(SkippingListener.class, "without being handled"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void endsTheStartAndNamesTheMethod(Class<?> bean, String explanation) {
    Contexts.withoutCluster()
        .withBean(bean)
        .run(context ->
            assertThat(Contexts.analysisOf(context))
                .contains(bean.getName() + ".run", explanation));
  }

  @Test
  void refusesOtherPlacesThatNoProxyReaches() {
    for (ApplicationContextRunner runner :
        List.of(
            Contexts.withoutCluster().withBean(Initializing.class),
            Contexts.withoutCluster().withBean(OnTheClass.class),
            Contexts.withoutCluster()
                .withBean(
                    "a",
                    Unskippable.class,
                    Unskippable::new,
                    bean -> bean.setInitMethodName("run")))) {
      runner.run(context -> assertThat(Contexts.analysisOf(context)).contains("no effect"));
    }
  }

  @Test
  void refusesTwoJobsWithOneName() {
    Contexts.withoutCluster()
        .withBean("first", Job.class)
        .withBean("second", Job.class)
        .run(context ->
            assertThat(Contexts.analysisOf(context)).contains("the bean first has the name a too"));
  }

  @Test
  void refusesAnInheritedListenerOfAnAsyncBean() {
    Contexts.withoutCluster()
        .withBean(AsyncHeir.class)
        .run(context -> assertThat(Contexts.analysisOf(context)).contains("without being handled"));
  }
}
