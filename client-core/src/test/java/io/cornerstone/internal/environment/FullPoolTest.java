package io.cornerstone.internal.environment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits in a pool that refuses spare threads. */
@Timeout(60)
class FullPoolTest {
  private static final long WAIT_NANOS = MILLISECONDS.toNanos(20);

  @Test
  void aPoolThatRefusesIsReportedOnce() throws Exception {
    assertThat(warningsOfThreeWaits(poolOfAtMost(1)))
        .singleElement()
        .asString()
        .contains("ForkJoinPool-", "stages and tasks", "starve", "an executor of their own");
  }

  @Test
  void aPoolWithSpareThreadsIsNotReported() throws Exception {
    assertThat(warningsOfThreeWaits(poolOfAtMost(100))).isEmpty();
  }

  @Test
  void theWarningIsRepeatedAfterAMinute() {
    SpareThreadWarning warning = new SpareThreadWarning();

    assertThat(
            LongStream.of(-5, -5, 54, 55, 114, 115)
                .filter(second -> warning.noteRefusal(SECONDS.toNanos(second))))
        .containsExactly(-5L, 55L, 115L);
  }

  private static ForkJoinPool poolOfAtMost(int threads) {
    return new ForkJoinPool(
        1,
        ForkJoinPool.defaultForkJoinWorkerThreadFactory,
        null,
        false,
        1,
        threads,
        1,
        null,
        1,
        SECONDS);
  }

  /** Another test of this JVM may have caused the warning, so this loads the classes again. */
  private static List<String> warningsOfThreeWaits(ForkJoinPool pool) throws Exception {
    URL[] path =
        List.of(
                Waiting.class,
                ParkingFuture.class,
                Logger.class,
                LoggerFactory.getILoggerFactory().getClass())
            .stream()
            .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
            .toArray(URL[]::new);
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try (URLClassLoader loader = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
      var await =
          loader.loadClass(Waiting.class.getName()).getMethod("await", Future.class, long.class);
      for (int i = 0; i < 3; i++) {
        long start = System.nanoTime();
        FutureTask<Object> isDone =
            new FutureTask<>(() -> await.invoke(null, new CompletableFuture<>(), WAIT_NANOS));
        pool.execute(isDone);
        assertThat(isDone.get()).isEqualTo(false);
        assertThat(System.nanoTime() - start).as("the wait").isGreaterThanOrEqualTo(WAIT_NANOS);
      }
    } finally {
      System.setErr(before);
      pool.shutdownNow();
    }
    return log.toString(UTF_8).lines().filter(line -> line.contains("spare thread")).toList();
  }
}
