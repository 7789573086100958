package io.cornerstone.recipes.queue;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FailedItemsTest {
  private static final QueueOptions ONCE = QueueOptions.DEFAULT.withDeliveriesMax(1);
  private static final Exception DOWN =
      new IllegalStateException("no invoice", new ConnectException("Connection refused"));
  private static final String DOWN_TEXT =
      """
      java.lang.IllegalStateException: no invoice
      caused by java.net.ConnectException: Connection refused\
      """;

  @Test
  void theDelaysDoubleUpToTheirLimit() {
    QueueRig.run(
        QueueOptions.DEFAULT.withDeliveriesMax(5).withBackoff(ofSeconds(10), ofSeconds(40)),
        rig -> {
          List<Instant> runs = new ArrayList<>();
          rig.startWorker(item -> {
            runs.add(now(rig)); // The worker's clock drifts, and it sets the delays.
            throw DOWN;
          });
          rig.await(rig.queue.put("job"));
          rig.world.advance(ofMinutes(3));

          assertThat(runs).hasSize(5);
          long[] seconds = {10, 20, 40, 40};
          for (int i = 0; i < seconds.length; i++) {
            assertThat(Duration.between(runs.get(i), runs.get(i + 1)))
                .isBetween(ofMillis(800 * seconds[i]), ofMillis(1_200 * seconds[i] + 500));
          }
          assertThat(letter(rig).lastFailure().orElseThrow().delivery()).isEqualTo(5);
        });
  }

  @Test
  void itemsThatFailTogetherReturnApart() {
    QueueRig.run(
        QueueOptions.DEFAULT.withBackoff(ofMinutes(100), ofMinutes(100)),
        rig -> {
          for (int i = 0; i < 20; i++) {
            rig.await(rig.queue.put("job"));
            rig.await(rig.await(rig.queue.take()).fail(DOWN));
          }

          assertThat(
                  rig.itemKeys().stream()
                      .filter(key -> key.startsWith("q/later/"))
                      .map(key -> QueueKeys.dueMillis(Bytes.of(key)) / 60_000)
                      .distinct())
              .hasSizeGreaterThan(5);
        });
  }

  @Test
  void byDefaultAnItemOutlastsAnOutageOfSixMinutes() {
    QueueRig.run(rig -> {
      Duration end = rig.world.elapsed().plusMinutes(6);
      rig.startWorker(item -> {
        if (rig.world.elapsed().compareTo(end) < 0) {
          throw DOWN;
        }
        return List.of();
      });
      rig.await(rig.queue.put("job"));
      rig.world.advance(ofMinutes(11));

      assertThat(rig.itemKeys()).isEmpty();
    });
  }

  @Test
  void aPermanentFailureIsNotRetriedAndNamesItsWorker() {
    QueueRig.run(rig -> {
      Coordinator shop =
          Coordinator.of(rig.client, CoordinatorOptions.DEFAULT.withInstanceName("shop-1"));
      CoordinatedQueue<String> orders = shop.queue("q", Codec.UTF8);
      orders.onItem(
          1,
          order -> {
            throw new IOException("wrapped", new PermanentFailureException("no " + order));
          });
      Instant before = now(rig);
      rig.await(rig.queue.put("order 7"));
      rig.settle();

      assertThat(letter(rig).deliveries()).isOne();
      ItemFailure failure = letter(rig).lastFailure().orElseThrow();
      assertThat(failure.error()).contains("IOException: wrapped", "no order 7");
      assertThat(failure.worker()).isEqualTo("shop-1");
      assertThat(failure.time()).isBetween(before.minusMillis(1), now(rig));
    });
  }

  @Test
  void aVisibilityTimeoutIsACause() {
    QueueRig.run(
        ONCE.withVisibilityTimeout(ofSeconds(1)),
        rig -> {
          rig.await(rig.queue.put("job"));
          rig.await(rig.queue.take());
          rig.settle();

          ItemFailure failure = letter(rig).lastFailure().orElseThrow();
          assertThat(failure.error()).contains("visibility timeout");
          assertThat(failure.worker()).startsWith("process ");
        });
  }

  @Test
  void theLetterOfASlowHandlerNamesTheVisibilityTimeout() {
    QueueRig.run(
        ONCE.withVisibilityTimeout(ofSeconds(5)),
        rig -> {
          var _ =
              Worker.start(
                  rig.queue,
                  1,
                  item -> {
                    Deadline.after(ofMinutes(1), rig.client).await(new CompletableFuture<>());
                    return List.of();
                  });
          try (CapturedLog log = new CapturedLog()) {
            rig.await(rig.queue.put("job"));
            rig.world.advance(ofSeconds(10));

            assertThat(letter(rig).lastFailure().orElseThrow().error())
                .contains("visibility timeout");
            assertThat(log.lines("becomes a dead letter")).hasSize(1);
          }
        });
  }

  @Test
  void anItemThatWillBeRetriedStoresLittle() {
    QueueRig.run(rig -> {
      String id = fail(rig, new Exception("x".repeat(1_000), DOWN));

      assertThat(rig.await(rig.client.kv().get("q/last-error/" + id)).kvs().get(0).value().size())
          .isLessThan(350);
    });
  }

  @Test
  void aDeliveryWithoutACauseKeepsTheEarlierOne() {
    QueueRig.run(
        QueueOptions.DEFAULT.withDeliveriesMax(2),
        rig -> {
          rig.await(rig.queue.put("job"));
          rig.await(rig.await(rig.queue.take()).fail(DOWN));
          rig.await(rig.await(rig.queue.take()).nack());

          assertThat(letter(rig).deliveries()).isEqualTo(2);
          assertThat(letter(rig).lastFailure().orElseThrow())
              .extracting(ItemFailure::error, ItemFailure::delivery)
              .containsExactly("java.lang.IllegalStateException: no invoice", 1);
        });
  }

  @Test
  void aLostItemGetsNoError() {
    QueueRig.run(rig -> {
      rig.await(rig.queue.put("job"));
      Delivery<String> late = rig.await(rig.queue.take());
      rig.await(rig.client.kv().delete(late.key()));
      assertThat(rig.drain()).containsExactly("job");

      rig.await(late.fail(DOWN));

      assertThat(rig.itemKeys()).isEmpty();
    });
  }

  @Test
  void theErrorGoesWithItsItem() {
    QueueRig.run(rig -> {
      Exception permanent = new PermanentFailureException("invalid");
      fail(rig, DOWN);
      rig.await(rig.await(rig.queue.take()).ack());
      fail(rig, DOWN);
      rig.await(rig.queue.ackAll(rig.await(rig.queue.takeBatch(5))));
      assertThat(rig.await(rig.queue.cancel(fail(rig, DOWN)))).isTrue();
      fail(rig, permanent);
      rig.await(rig.queue.deadLetters().delete(letter(rig)));
      fail(rig, permanent);
      rig.await(rig.queue.deadLetters().replay(letter(rig)));

      assertThat(rig.drain()).hasSize(1);
      assertThat(rig.itemKeys()).isEmpty();
    });
  }

  @Test
  void anyExceptionHasABoundedText() {
    Exception circle = new Exception("a");
    circle.initCause(new Exception("b", circle));
    Exception deep = new Exception("root");
    for (int i = 0; i < 10; i++) {
      deep = new Exception("x" + "\ud83d\ude00\n".repeat(100_000), deep);
    }
    Exception broken =
        new Exception() {
          @Override
          public String getMessage() {
            throw new IllegalStateException();
          }
        };

    assertThat(Failures.describe(circle)).hasLineCount(2);
    assertThat(Failures.describe(deep)).hasLineCount(5).hasSizeLessThan(4_000).endsWith("root");
    assertThat(Failures.describe(broken)).isEqualTo(broken.getClass().getName());
    QueueRig.run(
        ONCE,
        rig -> {
          fail(rig, new Exception("half a character: \ud83d"));
          assertThat(letter(rig).lastFailure().orElseThrow().error()).contains("half a character");
        });
  }

  @Test
  void aWrongBackoffIsRefused() {
    for (List<Duration> wrong :
        List.of(
            List.of(Duration.ZERO, ofSeconds(1)),
            List.of(ofSeconds(2), ofSeconds(1)),
            List.of(ofSeconds(1), ChronoUnit.FOREVER.getDuration()))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> QueueOptions.DEFAULT.withBackoff(wrong.get(0), wrong.get(1)))
          .withMessageContaining("first <= max");
    }
  }

  @Test
  void theKeysOfVersion030AreRead() throws IOException {
    Properties keys = new Properties();
    try (InputStream in = getClass().getResourceAsStream("failed-items-0.3.0.properties")) {
      keys.load(in);
    }
    StoredFailure stored =
        new StoredFailure(DOWN_TEXT, Instant.parse("2025-12-26T19:10:00Z"), "shop-1", 10);
    assertThat(keys).containsValue(FailureFormat.encode(stored).utf8());
    QueueRig.run(rig -> {
      keys.forEach((key, value) -> rig.await(rig.client.kv().put("" + key, "" + value)));

      assertThat(letter(rig).lastFailure())
          .contains(new ItemFailure(DOWN_TEXT, stored.time(), "shop-1", 10));
      assertThat(rig.await(rig.queue.deadLetters().replayFirst(10))).isOne();
      assertThat(rig.drain()).containsExactly("order 7", "order 8");
      assertThat(rig.itemKeys()).isEmpty();
    });
  }

  @Test
  void theEndOfTheBackOffIsAnOptionalLineOfTheLastError() {
    StoredFailure failure = new StoredFailure("x", Instant.ofEpochMilli(5), "shop-1", 2);
    Bytes stored = Bytes.of("time=5\nworker=shop-1\ndelivery=2\ndue=900\nerror=x");

    assertThat(FailureFormat.encode(failure, 900)).isEqualTo(stored);
    assertThat(FailureFormat.decode(stored)).contains(failure);
    assertThat(FailureFormat.dueAgainAt(stored)).contains(Instant.ofEpochMilli(900));
    assertThat(FailureFormat.dueAgainAt(FailureFormat.encode(failure))).contains(failure.time());
  }

  @Test
  void unknownFieldsAreSkippedAndForeignValuesAreNoErrors() {
    assertThat(FailureFormat.decode(Bytes.of("time=5\nzone=a\ndelivery=2\nerror=x\n error=y")))
        .contains(new StoredFailure("x\nerror=y", Instant.ofEpochMilli(5), "", 2));
    for (String foreign : List.of("", "note", "time=now\ndelivery=1\nerror=x", "time=5\nerror=x")) {
      assertThat(FailureFormat.decode(Bytes.of(foreign))).isEmpty();
    }
  }

  /** Puts an item, and lets its first delivery fail. */
  @CanIgnoreReturnValue
  private static String fail(QueueRig rig, Throwable cause) {
    String id = rig.await(rig.queue.submit("job", ItemOptions.DEFAULT));
    rig.await(rig.await(rig.queue.take()).fail(cause));
    assertThat(rig.itemKeys()).contains("q/last-error/" + id);
    return id;
  }

  private static DeadLetter<String> letter(QueueRig rig) {
    List<DeadLetter<String>> letters = rig.await(rig.queue.deadLetters().first(10));
    assertThat(letters).hasSize(1);
    return letters.get(0);
  }

  private static Instant now(QueueRig rig) {
    return Environment.of(rig.client).clock().instant();
  }
}
