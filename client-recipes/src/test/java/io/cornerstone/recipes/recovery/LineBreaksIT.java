package io.cornerstone.recipes.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A line break in a name stays out of the messages, which reach logs in stack traces. */
@Timeout(60)
class LineBreaksIT {
  private static final String NAME = "a\nFORGED";

  @Test
  void messagesEscapeNamesAndReturnedValuesDoNot() throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      server.ready().join();
      try (Client client = Client.connect(server.clientUrls().get(0).toString());
          Coordinator first = Coordinator.of(client);
          Coordinator second = Coordinator.of(client)) {
        var hold = first.lock(NAME).acquire(Duration.ofSeconds(30));
        assertThat(hold.key().utf8()).startsWith(NAME);

        assertEscapes(() -> second.lock(NAME).acquire(Duration.ofMillis(1)));
        assertEscapes(() -> first.lock(NAME).acquire(Duration.ofMillis(1)));
        assertEscapes(() -> first.lock(NAME).asLock().unlock());
        assertThatThrownBy(() -> Schedule.cron("a\u001bb", ZoneOffset.UTC))
            .hasMessageContaining("a\\u001bb");

        client.kv().put(NAME + "-number", "many").join();
        assertEscapes(() -> first.counter(NAME + "-number").get());
      }
    }
  }

  /** The usual layouts of a log have the name of the thread in each line. */
  @Test
  void theNameOfAThreadThatRunsWorkIsEscaped() throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      server.ready().join();
      try (Coordinator coordinator = Coordinator.connect(server.clientUrls().get(0).toString())) {
        CompletableFuture<String> thread = new CompletableFuture<>();
        var queue = coordinator.queue(NAME, Codec.UTF8);
        var _ = queue.onItem(1, item -> thread.complete(Thread.currentThread().getName()));
        queue.put("item");

        assertThat(thread.get()).isEqualTo("cornerstone-queue-a\\nFORGED");
      }
    }
  }

  private static void assertEscapes(ThrowingCallable call) {
    assertThatThrownBy(call).message().contains("a\\nFORGED").doesNotContain("\n");
  }
}
