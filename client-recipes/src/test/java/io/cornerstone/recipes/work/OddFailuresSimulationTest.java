package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.promises.Scene;
import io.cornerstone.recipes.queue.QueueOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever work throws is its failure, also an exception that looks like a stop or has no usable
 * text.
 */
class OddFailuresSimulationTest {
  enum Oddity {
    INTERRUPT,
    INTERRUPT_FLAG,
    CANCELLATION,
    OTHER_HOLD_LOST,
    TIMEOUT,
    BLANK_LINES,
    CIRCULAR_CAUSE,
    BROKEN_TEXT;

    void raise() throws Exception {
      throw switch (this) {
        case INTERRUPT -> new InterruptedException();
        case INTERRUPT_FLAG -> {
          Thread.currentThread().interrupt();
          yield new IOException();
        }
        case CANCELLATION -> new CancellationException();
        case OTHER_HOLD_LOST -> new HoldLostException("of another lock");
        case TIMEOUT -> new TimeoutException();
        case BLANK_LINES -> new IOException("a\n\nb=c\r\n\n");
        case CIRCULAR_CAUSE -> {
          IOException first = new IOException();
          first.initCause(new IOException(first));
          yield first;
        }

        case BROKEN_TEXT ->
            new IOException() {
              @Override
              public String getMessage() {
                throw new IllegalStateException("no text");
              }
            };
      };
    }
  }

  static Stream<Arguments> handlers() {
    return Stream.of(HandlerKind.values())
        .flatMap(kind ->
            Stream.of(Oddity.values())
                .filter(oddity ->
                    kind != HandlerKind.IN_ORDER || !oddity.name().startsWith("INTERRUPT"))
                .map(oddity -> Arguments.of(kind, oddity)));
  }

  @ParameterizedTest
  @MethodSource("handlers")
  void anItemIsRetriedAndBecomesADeadLetter(HandlerKind kind, Oddity oddity) {
    Scene.run(scene -> {
      kind.add(scene.bert.coordinator, "q", "bad");
      kind.add(scene.bert.coordinator, "q", "good");
      kind.handle(
          scene.anna.coordinator,
          "q",
          QueueOptions.DEFAULT.withDeliveriesMax(2),
          1,
          item -> {
            scene.events.add(item);
            if (item.equals("bad")) {
              oddity.raise();
            }
          });
      scene.pass(10);
      assertThat(scene.events).containsExactlyInAnyOrder("bad", "bad", "good");
      assertThat(kind.deadLetters(scene.bert.coordinator, "q")).containsOnlyKeys("bad");
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"INTERRUPT", "INTERRUPT_FLAG"})
  void anyInterruptReturnsAnItemInOrderUncounted(Oddity oddity) {
    Scene.run(scene -> {
      HandlerKind.IN_ORDER.add(scene.bert.coordinator, "q", "item");
      HandlerKind.IN_ORDER.handle(
          scene.anna.coordinator,
          "q",
          QueueOptions.DEFAULT.withDeliveriesMax(1),
          1,
          item -> {
            scene.events.add(item);
            if (scene.events.size() == 1) {
              oddity.raise();
            }
          });
      scene.pass(5);
      assertThat(scene.events).hasSize(2);
    });
  }

  @Test
  void workThatThrowsAtAShortOutageStartsAgainInTheSameSession() {
    Scene.run(scene -> {
      Coordinator anna = scene.anna.coordinator;
      CoordinatedQueue.Handler<String> work =
          name -> {
            scene.events.add(name);
            try {
              scene.anna.sleepUntilInterrupted();
            } catch (InterruptedException e) {
              scene.world.heal();
              Oddity.BROKEN_TEXT.raise();
            }
          };
      HandlerKind.QUEUE.add(anna, "q", "item");
      HandlerKind.QUEUE.handle(anna, "q", QueueOptions.DEFAULT, 1, work);
      anna.partitions("p", 1, (partition, hold) -> work.handle("partition"));
      scene.pass(1);
      var session = anna.sessions().current();
      scene.world.cut(scene.anna.process, scene.cluster.members().get(0));
      scene.pass(20);
      assertThat(anna.sessions().current()).isEqualTo(session);
      assertThat(scene.events).containsExactlyInAnyOrder("item", "item", "partition", "partition");
    });
  }

  @ParameterizedTest
  @EnumSource
  void aJobIsRetriedAndRecordedAsFailed(Oddity oddity) {
    Scene.run(scene -> {
      JobOptions options = JobOptions.DEFAULT.withRetries(1, Duration.ZERO);
      CoordinatedJob job =
          scene.anna.coordinator.schedule("j", Schedule.onDemand(), options, run -> oddity.raise());
      job.runNow();
      scene.pass(5);
      assertThat(job.history())
          .extracting(JobRecord::outcome)
          .containsExactly(JobRecord.Outcome.FAILED, JobRecord.Outcome.FAILED);
    });
  }

  @ParameterizedTest
  @EnumSource
  void theTaskOfAPartitionStartsAgain(Oddity oddity) {
    Scene.run(scene -> {
      scene.anna.coordinator.partitions(
          "p",
          1,
          (partition, hold) -> {
            scene.events.add("start");
            if (scene.events.size() == 1) {
              oddity.raise();
            }
            scene.anna.sleepUntilInterrupted();
          });
      scene.pass(5);
      assertThat(scene.events).hasSize(2);
    });
  }

  @ParameterizedTest
  @EnumSource
  void onceThrowsTheSameAndRunsForTheNextCaller(Oddity oddity) {
    Scene.run(scene -> {
      List<Throwable> thrown = new ArrayList<>();
      CoordinatedHold.Work<Exception> work =
          hold -> {
            thrown.add(catchThrowable(oddity::raise));
            throw (Exception) thrown.get(0);
          };
      var _ =
          scene.anna.run(
              () -> thrown.add(catchThrowable(() -> scene.anna.coordinator.once("o", work))));
      scene.pass(2);
      assertThat(thrown).hasSize(2).containsOnly(thrown.get(0));
      assertThat(scene.bert.coordinator.once("o", Duration.ofSeconds(1), hold -> {})).isTrue();
    });
  }
}
