package io.cornerstone.spring.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Delays the work of a lifecycle bean until the application is ready: its runners have returned,
 * and Boot has announced that it accepts traffic. A context that Boot has not started, or that
 * starts again after a stop, is ready at once.
 */
public final class ReadyStart {
  private static final Log LOG = Log.of(ReadyStart.class);

  /** The bean that {@code SpringApplication} gives to each of its contexts. */
  private static final String BOOT_MARK = "springApplicationArguments";

  private final ConfigurableApplicationContext context;
  private final Runnable begin;
  private final Runnable onOverdue;

  @GuardedBy("this")
  private Phase phase = Phase.NEW;

  @GuardedBy("this")
  private boolean isPending;

  @GuardedBy("this")
  private Future<?> timer = new ParkingFuture<>();

  private enum Phase {
    NEW,
    RUNNERS,
    ANNOUNCING,
    READY
  }

  private final class Events implements ApplicationListener<ApplicationEvent> {
    @Override
    public void onApplicationEvent(ApplicationEvent event) {
      onEvent(event);
    }

    /** The order of the events counts. */
    @Override
    public boolean supportsAsyncExecution() {
      return false;
    }
  }

  private ReadyStart(
      ConfigurableApplicationContext context, Runnable begin, Consumer<ReadyStart> onOverdue) {
    this.context = context;
    this.begin = begin;
    this.onOverdue = () -> onOverdue.accept(this);
  }

  /** Also begins after {@code cornerstone.ready-timeout}, since some runners never return. */
  public static ReadyStart withTimeout(
      ConfigurableApplicationContext context, String what, Runnable begin) {
    return new ReadyStart(
        context,
        begin,
        start -> {
          LOG.info("the application is not ready after cornerstone.ready-timeout; {} begin", what);
          start.becomeReady();
        });
  }

  /** Only warns after {@code cornerstone.ready-timeout}. */
  public static ReadyStart withWarning(
      ConfigurableApplicationContext context, String warning, Runnable begin) {
    return new ReadyStart(context, begin, start -> LOG.warn("{}", warning));
  }

  /** Makes {@link #start} begin the work at once. */
  public synchronized void skipWaiting() {
    phase = Phase.READY;
  }

  /** Begins the work now, or when the application is ready. */
  public synchronized void start() {
    isPending = true;
    if (phase == Phase.NEW && context.containsLocalBean(BOOT_MARK)) {
      phase = Phase.RUNNERS;
      // Added this late, the listener follows all beans that record the readiness.
      context.addApplicationListener(new Events());
    } else if (phase == Phase.NEW || phase == Phase.READY) {
      becomeReady();
    }
  }

  /** After this, the work has begun completely, or does not begin. */
  public synchronized void cancel() {
    isPending = false;
    timer.cancel(false);
  }

  /** A context also gets the events of its children. */
  private void onEvent(ApplicationEvent event) {
    if (event instanceof ApplicationStartedEvent started
        && context.equals(started.getApplicationContext())) {
      startTimer();
    } else if (event instanceof ApplicationReadyEvent ready
        && context.equals(ready.getApplicationContext())) {
      onRunnersDone();
    } else if (event instanceof AvailabilityChangeEvent<?> change
        && change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
      onAccepting();
    }
  }

  private synchronized void startTimer() {
    Duration timeout = CornerstoneProperties.of(context).readyTimeout();
    timer =
        Calls.after(
            timeout,
            () ->
                Threads.daemon("cornerstone-start", context.getClassLoader(), this::expire)
                    .start());
  }

  private synchronized void expire() {
    if (!isPending) {
      return;
    }
    Phase before = phase;
    try {
      onOverdue.run();
    } catch (RuntimeException e) {
      phase = before;
      isPending = true;
      LOG.error("the work could not begin; it is tried again when the application is ready", e);
    }
  }

  private synchronized void onRunnersDone() {
    if (phase == Phase.RUNNERS) {
      phase = Phase.ANNOUNCING;
    }
  }

  private synchronized void onAccepting() {
    if (phase == Phase.ANNOUNCING) {
      becomeReady();
    }
  }

  private synchronized void becomeReady() {
    phase = Phase.READY;
    if (isPending) {
      cancel();
      begin.run();
    }
  }
}
