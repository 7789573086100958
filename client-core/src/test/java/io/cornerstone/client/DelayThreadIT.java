package io.cornerstone.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.internal.env.SystemSeams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The JDK's thread for delays never ends, so it must not get the application's class loader. */
@Timeout(120)
class DelayThreadIT {
  @Test
  void doesNotInheritTheContextClassLoader() throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
          .contains("inherited: false");
    } finally {
      process.destroyForcibly();
    }
  }

  /** Runs in a JVM in which that thread does not exist yet. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      ClassLoader own = new ClassLoader() {};
      Thread.currentThread().setContextClassLoader(own);
      SystemSeams.create().loop().end();
      ClassLoader found =
          CompletableFuture.supplyAsync(
                  () -> Thread.currentThread().getContextClassLoader(),
                  CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run))
              .join();
      System.out.println("inherited: " + own.equals(found));
    }
  }
}
