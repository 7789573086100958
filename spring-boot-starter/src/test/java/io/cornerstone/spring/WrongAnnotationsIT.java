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
import org.springframework.web.context.request.async.DeferredResult;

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
        Arguments.of(BrokenExpression.class, "is invalid"),
        Arguments.of(BrokenTimeout.class, "soon"),
        Arguments.of(TimeoutWithoutUnit.class, "3 has no unit"),
        Arguments.of(Unskippable.class, "void or Optional"),
        Arguments.of(MissingProperty.class, "absent"),
        Arguments.of(NoParameter.class, "one parameter"),
        Arguments.of(SkippingListener.class, "without being handled"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void endsTheStartAndNamesTheMethod(Class<?> bean, String explanation) {
    Contexts.withoutCluster()
        .withBean(bean)
        .run(
            context ->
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
  void refusesAnInheritedListenerOfAnAsyncBean() {
    Contexts.withoutCluster()
        .withBean(AsyncHeir.class)
        .run(context -> assertThat(Contexts.analysisOf(context)).contains("without being handled"));
  }
}
