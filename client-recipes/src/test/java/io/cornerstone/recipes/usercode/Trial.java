package io.cornerstone.recipes.usercode;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.base.Throwables;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** One cell of the table: the user's code with one conduct, and the words of the scripts. */
final class Trial implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final AtomicInteger COUNT = new AtomicInteger();

  final String key = "trial-%03d".formatted(COUNT.incrementAndGet());
  final Client client;
  final Coordinator coordinator;

  private final Conduct conduct;
  private final String message = "thrown in " + key;
  private final CapturedLog log = new CapturedLog();
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final Set<Object> received = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> entered = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final CompletableFuture<Void> answered = new CompletableFuture<>();
  private volatile boolean isReported;

  Trial(Client client, Conduct conduct) {
    this.client = client;
    this.conduct = conduct;
    this.coordinator = own(Coordinator.of(client));
  }

  /** The user's code. Only its first call misbehaves. */
  void misbehave() {
    if (!entered.complete(null)) {
      return;
    }
    switch (conduct) {
      case THROWS_UNCHECKED -> throw new IllegalArgumentException(message);
      case THROWS_CHECKED -> Trial.<RuntimeException>throwUndeclared(new IOException(message));
      case THROWS_ERROR -> throw new LinkageError(message);
      // On the thread of the test, nobody could release it.
      case BLOCKS -> released.orTimeout(4 * PATIENCE.toSeconds(), SECONDS).join();
      case WAITS_FOR_THE_CLIENT -> {
        useClient("inside/" + key);
        assertThatCode(() -> Stm.of(client).call(tx -> tx.get(key))).doesNotThrowAnyException();
        answered.complete(null);
      }
    }
  }

  @SuppressWarnings("unchecked") // As Kotlin and Lombok do.
  private static <E extends Exception> void throwUndeclared(Exception checked) throws E {
    throw (E) checked;
  }

  /** The user's code as a function. */
  <T> T pass(T value) {
    misbehave();
    return value;
  }

  /** The user's code as a listener. */
  void listen(Object value) {
    note(pass(value));
  }

  /** The user's code as a decoder. */
  Codec<String> codec() {
    return Codec.of(Bytes::of, bytes -> pass(bytes.utf8()));
  }

  /** A listener that behaves. */
  void note(Object value) {
    received.add(value);
  }

  void awaitReceived(Object value) {
    Eventually.holds(
        "a call with " + value, PATIENCE, () -> received.contains(value), () -> received);
  }

  /** Waits until the code misbehaves, and checks that the client and the recipes work meanwhile. */
  void checkOthers() throws Exception {
    await(entered);
    useClient("beside/" + key);
    coordinator.lock("lock/" + key).run(PATIENCE, hold -> assertThat(hold.isHeld()).isTrue());
    if (conduct == Conduct.WAITS_FOR_THE_CLIENT) {
      await(answered);
    }
  }

  /** Lets code return that blocks. */
  void release() {
    released.complete(null);
  }

  void checkOthersAndRelease() throws Exception {
    checkOthers();
    release();
  }

  /** Causes two calls. The second must arrive, whatever the first has done. */
  void checkNextValueArrives(Sender sender) throws Exception {
    sender.send("first");
    checkOthersAndRelease();
    sender.send("second");
    awaitReceived("second");
  }

  interface Sender {
    void send(String value) throws Exception;
  }

  /** The result must fail with what the code has thrown, and otherwise succeed. */
  void checkOutcome(CompletableFuture<?> result) throws Exception {
    checkOthersAndRelease();
    Optional<Throwable> failure = await(result.handle((value, e) -> Optional.ofNullable(e)));
    failure.ifPresent(this::report);
    assertThat(failure.isPresent()).as("failure: %s", failure).isEqualTo(conduct.isThrowing());
    assertThat(isReported).isEqualTo(conduct.isThrowing());
  }

  /** Notes an exception that the product has passed to the application. */
  void report(Throwable failure) {
    isReported = Throwables.getStackTraceAsString(failure).contains(message);
  }

  void checkNothingWasSilent() {
    assertThat(entered).isDone();
    assertThat(released).isNotCompletedExceptionally();
    if (conduct.isThrowing()) {
      Eventually.holds(
          "a report or a log line", PATIENCE, () -> isReported || !log.lines(message).isEmpty());
    }
  }

  boolean isThrowing() {
    return conduct.isThrowing();
  }

  /** Needs a call, a stage, a watcher and a listener. */
  private void useClient(String own) {
    try (Cache<String> cache = await(Cache.open(client, own, Codec.UTF8).ready())) {
      CompletableFuture<Long> seen = new CompletableFuture<>();
      cache.listen(changes -> seen.complete(changes.get(0).revision()));
      long revision = await(client.kv().put(own, "x").thenApply(PutResult::revision));
      assertThat(await(seen)).isEqualTo(revision);
    }
  }

  void put(String value) {
    await(client.kv().put(key, value));
  }

  /** Makes a call that runs the user's code on the caller's thread. */
  CompletableFuture<?> onOwnThread(Callable<?> call) {
    CompletableFuture<Object> result = new CompletableFuture<>();
    Thread thread =
        new Thread(() -> {
          try {
            result.complete(call.call());
          } catch (Throwable e) {
            result.completeExceptionally(e);
          }
        });
    thread.setDaemon(true);
    thread.start();
    return result;
  }

  static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get(PATIENCE.toSeconds(), SECONDS);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  <R extends AutoCloseable> R own(R resource) {
    resources.add(0, resource);
    return resource;
  }

  @Override
  public void close() throws Exception {
    release();
    try (log) {
      for (AutoCloseable resource : resources) {
        resource.close();
      }
    }
  }
}
