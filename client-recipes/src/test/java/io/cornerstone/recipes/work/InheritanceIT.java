package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No thread of the client, the coordinator or a member inherits the thread-locals of a caller. */
@Timeout(120)
class InheritanceIT {
  private static final ScopedValue<String> WORK_NAME = ScopedValue.newInstance();
  private static final ScopedValue<String> CALLER = ScopedValue.newInstance();

  private final Set<String> parents = ConcurrentHashMap.newKeySet();

  /**
   * The JDK calls {@code childValue} for each thread that inherits, while it creates that thread.
   */
  private final ThreadLocal<String> user =
      new InheritableThreadLocal<>() {
        @Override
        protected String childValue(String value) {
          StackWalker.getInstance()
              .walk(frames ->
                  frames
                      .map(StackWalker.StackFrame::getClassName)
                      .filter(name -> !name.startsWith("java.lang.Thread"))
                      .filter(name -> !name.startsWith(InheritanceIT.class.getName() + "$"))
                      .findFirst())
              .ifPresent(parents::add);
          return value;
        }
      };

  @Test
  void noThreadIsCreatedWithTheCallersValues(@TempDir Path dir) throws Exception {
    user.set("anna");
    CompletableFuture<String> seen = new CompletableFuture<>();
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.singleMember(dir));
        Coordinator coordinator = Coordinator.connect(server.clientUrls().get(0).toString())) {
      coordinator.queue("mails", Codec.UTF8).onItem(1, mail -> seen.complete("user " + user.get()));
      coordinator.queue("mails", Codec.UTF8).put("hello");

      assertThat(seen.get()).isEqualTo("user null");
    } finally {
      user.remove();
    }
    // The threads of the JDK and of gRPC's shared pools belong to the whole JVM.
    assertThat(parents).noneMatch(name -> name.contains("cornerstone") || name.contains("netty"));
  }

  @Test
  void onlyAnInterceptorBindsAScopedValueForAHandler(@TempDir Path dir) throws Exception {
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT.withInterceptor(work ->
            ScopedValue.where(WORK_NAME, work.name())
                .call(() -> {
                  work.proceed();
                  return null;
                }));
    CompletableFuture<String> seen = new CompletableFuture<>();
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.singleMember(dir));
        Client client = clientOf(server);
        Coordinator coordinator = Coordinator.of(client, options)) {
      var mails = coordinator.queue("mails", Codec.UTF8);
      ScopedValue.where(CALLER, "anna")
          .run(() -> mails.onItem(1, _ -> seen.complete(WORK_NAME.get() + " " + CALLER.isBound())));
      mails.put("hello");

      assertThat(seen.get()).isEqualTo("mails false");
    }
  }

  @Test
  void aTaskOnAnotherThreadDoesNotHoldTheLock(@TempDir Path dir) throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.singleMember(dir));
        Client client = clientOf(server);
        Coordinator coordinator = Coordinator.of(client);
        ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor()) {
      var lock = coordinator.lock("report");
      lock.run(
          Duration.ofSeconds(30),
          _ -> {
            assertThat(lock.runIfFree(_ -> {})).isTrue();
            assertThat(tasks.submit(() -> lock.runIfFree(_ -> {})).get()).isFalse();
          });
    }
  }

  private static Client clientOf(EmbeddedServer server) {
    return Client.connect(
        ClientConfig.DEFAULT
            .withEndpoints(server.clientUrls().getFirst().toString())
            .withCallTimeout(Duration.ofSeconds(30)));
  }
}
