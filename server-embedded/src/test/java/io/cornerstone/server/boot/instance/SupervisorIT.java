package io.cornerstone.server.boot.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.SystemClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SupervisorIT implements Supervisor.Steps {
  private static final Duration DEADLINE = Duration.ofSeconds(60);

  private final CompletableFuture<Void> mayStop = new CompletableFuture<>();
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private final CompletableFuture<Throwable> givenUp = new CompletableFuture<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  @Test
  void aStopThatHangsIsReportedAndNoStartFollowsIt() {
    final Supervisor supervisor = new Supervisor(this, new SystemClock(), 1, Duration.ofMillis(20));
    final Error error = new OutOfMemoryError("on purpose");
    supervisor.start(task -> new Thread(task).start());

    supervisor.failed(error);

    assertThat(givenUp).succeedsWithin(DEADLINE).extracting(Throwable::getCause).isSameAs(error);
    mayStop.complete(null);
    assertThat(ended).succeedsWithin(DEADLINE).isEqualTo(true);
    assertThat(started).isNotDone();
  }

  @Override
  public void stop(Throwable cause, int failures) {
    mayStop.join();
  }

  @Override
  public void start() {
    started.complete(null);
  }

  @Override
  public void end(@Nullable Throwable cause) {
    ended.complete(cause != null);
  }

  @Override
  public void giveUp(Throwable cause) {
    givenUp.complete(cause);
  }
}
