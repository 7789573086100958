package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.testkit.host.Ports;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Flux;

/** What the log tells a new user about a mistake that does not end the start. */
@ExtendWith(OutputCaptureExtension.class)
class StartWarningsIT {
  private static final String HINT = "cornerstone.embedded.enabled=true";

  private final ApplicationContextRunner runner =
      Contexts.withoutCluster()
          .withPropertyValues("cornerstone.close-timeout=200ms", "cornerstone.call-timeout=200ms");

  static class Unscheduled {
    @Scheduled(fixedDelay = 3_600_000, initialDelay = 3_600_000)
    @LeaderOnly("stock")
    public void count() {}
  }

  @EnableScheduling
  static class Scheduling {}

  private static List<String> lines(CapturedOutput log, String text) {
    return log.getAll().lines().filter(line -> line.contains(text)).toList();
  }

  static class Unreadable {
    @QueueListener("a")
    public void batch(List<Delivery<String>> items) {}

    @QueueListener("b")
    public void array(Delivery<String>[] items) {}

    @QueueListener("c")
    public void timer(TimerRun<String> timer) {}

    @QueueListener("d")
    public void stream(Flux<String> items) {}

    @TimerListener("a")
    public void item(Delivery<String> item) {}

    @TimerListener("b")
    public void wildcard(List<? extends TimerRun<String>> timers) {}
  }

  /** The application's mapper may know how to create any of these types. */
  static class Correct {
    interface Event {}

    record Tagged<T>(String id) {}

    @QueueListener("e")
    public void list(Delivery<List<String>> item) {}

    @QueueListener("f")
    public void event(Event event) {}

    @QueueListener("g")
    public void tagged(Tagged<JobRun> id) {}

    @QueueListener("h")
    public <T extends List<T>> void recursive(T tree) {}

    @TimerListener("c")
    public void map(TimerRun<Map<String, ?>> timer) {}
  }

  @Test
  void namesAListenerWhoseParameterCanNeverBeRead(CapturedOutput log) {
    runner
        .withBean(Unreadable.class)
        .withBean(Correct.class)
        .run(context -> assertThat(context).hasNotFailed());

    for (String method : List.of("batch", "array", "timer", "stream")) {
      assertThat(lines(log, "Unreadable." + method))
          .singleElement()
          .asString()
          .contains("as Delivery<");
    }
    for (String method : List.of("item", "wildcard")) {
      assertThat(lines(log, "Unreadable." + method))
          .singleElement()
          .asString()
          .contains("as TimerRun<");
    }
    assertThat(lines(log, "Correct.")).isEmpty();
  }

  @Test
  void namesAMissingEnableScheduling(CapturedOutput log) {
    ApplicationContextRunner leader = runner.withBean(Unscheduled.class);
    leader
        .withUserConfiguration(Scheduling.class)
        .run(started -> assertThat(started).hasNotFailed());
    assertThat(lines(log, "@EnableScheduling")).isEmpty();

    leader.run(context -> assertThat(context).hasNotFailed());
    assertThat(lines(log, "@EnableScheduling")).singleElement().asString().contains(".count");
  }

  @Test
  void namesTheEmbeddedMemberOnceIfNoServerAnswers(CapturedOutput log) {
    runner.run(context -> {
      for (int i = 0; i < 3; i++) {
        context.getBean(Client.class).kv().get("a").handle((got, failure) -> true).join();
      }
      Contexts.until(() -> !lines(log, HINT).isEmpty());
    });
    assertThat(lines(log, HINT)).hasSize(1);
  }

  @Test
  void namesTheEmbeddedMemberIfTheStartWaitsInVain() {
    runner
        .withPropertyValues("cornerstone.await-cluster=200ms")
        .run(context -> assertThat(Contexts.analysisOf(context)).contains(HINT));
  }

  @Test
  void doesNotNameTheEmbeddedMemberToAnInstanceThatHasOne(CapturedOutput log) {
    String others = "127.0.0.1:%d,127.0.0.1:%d".formatted(Ports.free(), Ports.free());
    runner
        .withPropertyValues(
            "cornerstone.endpoints=",
            "cornerstone.embedded.enabled=true",
            "cornerstone.embedded.join=" + others + ",127.0.0.1:" + Ports.free(),
            "cornerstone.await-cluster=200ms")
        .run(context -> assertThat(Contexts.analysisOf(context)).doesNotContain(HINT));
    assertThat(lines(log, HINT)).isEmpty();
  }
}
