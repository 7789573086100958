package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.TraceParent;
import io.cornerstone.recipes.internal.work.PutTracer;
import io.cornerstone.recipes.session.SessionKeeper;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class TracedItemsTest {
  private static final String SPAN = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  private record Tracing(Supplier<String> span) implements WorkInterceptor {
    @Override
    public void intercept(Invocation work) throws Exception {
      work.proceed();
    }

    @Override
    public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
      return Optional.of(span.get());
    }
  }

  private static WorkQueue<String> traced(QueueRig rig, Supplier<String> span) {
    SessionKeeper sessions = SessionKeeper.start(rig.client, Duration.ofMinutes(1));
    WorkInterceptor outer = WorkInterceptor.Invocation::proceed;
    PutTracer.attach(sessions, outer.around(new Tracing(span)));
    return new WorkQueue<>(sessions, "q", Codec.UTF8);
  }

  @Test
  void aTraceLeavesTheOtherHintsReadable() {
    ItemOptions options =
        ItemOptions.DEFAULT.withDelay(Duration.ofHours(1)).withDeduplicationKey("key");
    QueueRig.run(rig -> {
      String id = rig.await(traced(rig, () -> SPAN).submit("job", options));

      assertThat(ItemIds.traceParent(id)).map(TraceParent::toString).contains(SPAN);
      assertThat(ItemIds.putTime(id)).isPresent();
      assertThat(ItemIds.firstDueMillis(id)).isPositive();
      assertThat(rig.await(rig.queue.submit("copy", options))).isEqualTo(id);
      assertThat(rig.await(rig.queue.cancel(id))).isTrue();
      assertThat(rig.itemKeys()).isEmpty();
    });
  }

  @Test
  void withoutAValidSpanTheItemIsPutAsIfThereWereNoTracer() {
    Supplier<String> broken =
        () -> {
          throw new IllegalStateException("no tracer");
        };
    QueueRig.run(rig -> {
      for (WorkQueue<String> queue :
          List.of(
              rig.queue,
              traced(rig, broken),
              traced(rig, () -> SPAN + "/x"),
              traced(rig, () -> "00-" + "0".repeat(32) + "-" + "0".repeat(16) + "-00"))) {
        assertThat(rig.await(queue.submit("job", ItemOptions.DEFAULT))).matches(".*-p[0-9a-f]+");
      }
      assertThat(rig.itemKeys()).hasSize(8);
      assertThat(rig.drain()).hasSize(4);
    });
  }

  @Test
  void theKeysOfVersion040AreRead() throws IOException {
    Properties keys = new Properties();
    try (InputStream in = getClass().getResourceAsStream("traced-items-0.4.0.properties")) {
      keys.load(in);
    }
    QueueRig.run(rig -> {
      keys.forEach((key, value) -> rig.await(rig.client.kv().put("" + key, "" + value)));
      List<String> seen = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        Delivery<String> item = rig.await(rig.queue.take());
        seen.add(ItemIds.traceParent(item.itemId()).map(TraceParent::toString).orElse("none"));
        rig.await(item.ack());
      }

      assertThat(seen).containsExactly(SPAN, SPAN.replaceAll("01$", "00"), "none");
      assertThat(rig.itemKeys()).isEmpty();
    });
  }
}
