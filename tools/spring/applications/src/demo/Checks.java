package demo;

import io.cornerstone.spring.CurrentHold;
import io.cornerstone.spring.UnderLock;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.function.ThrowingConsumer;

/** Starts an application on an embedded member, takes a lock, and runs the application's checks. */
final class Checks {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private Checks() {}

  static class Locked {
    @UnderLock("demo")
    public boolean isHeld() {
      return CurrentHold.get("demo").isHeld();
    }
  }

  static void run(
      Class<?> application,
      ThrowingConsumer<ConfigurableApplicationContext> checks,
      String... properties)
      throws Exception {
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(application, Locked.class)
            .properties(
                "spring.application.name=demo",
                "cornerstone.embedded.enabled=true",
                "cornerstone.embedded.voters=1",
                "cornerstone.session-ttl=60s",
                "server.address=127.0.0.1",
                "server.port=0",
                "spring.cloud.inetutils.ignored-interfaces=.*")
            .properties(properties)
            .run()) {
      require("a method holds its lock", context.getBean(Locked.class).isHeld());
      checks.acceptWithException(context);
    }
  }

  static void require(String claim, boolean isTrue) {
    if (!isTrue) {
      throw new AssertionError("not true: " + claim);
    }
    System.out.println("checked: " + claim);
  }

  static void await(String claim, Callable<Boolean> condition) throws Exception {
    long start = System.nanoTime();
    boolean isTrue = condition.call();
    while (!isTrue && System.nanoTime() - start < PATIENCE.toNanos()) {
      Thread.sleep(50);
      isTrue = condition.call();
    }
    require(claim, isTrue);
  }
}
