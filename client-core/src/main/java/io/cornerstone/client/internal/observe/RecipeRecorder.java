package io.cornerstone.client.internal.observe;

import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.internal.environment.TimeLimits;
import java.time.Duration;
import java.util.Optional;
import jdk.jfr.Category;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;

/** Writes the recipes' JDK Flight Recorder events, whose names and fields are documented. */
final class RecipeRecorder implements Observers.RecipeRecording {
  private static final String CATEGORY = "Cornerstone client";

  @Override
  public boolean isOn() {
    return new WaitEnded().isEnabled()
        || new HoldEnded().isEnabled()
        || new LeaderChanged().isEnabled()
        || new HandlerEnded().isEnabled()
        || new HandlerCutOff().isEnabled()
        || new QueueMeasured().isEnabled();
  }

  @Override
  public void waitEnded(String kind, String name, Duration waited, String outcome) {
    WaitEnded event = new WaitEnded();
    event.kind = kind;
    event.name = name;
    event.waited = TimeLimits.nanos(waited);
    event.outcome = outcome;
    event.commit();
  }

  @Override
  public void holdEnded(String kind, String name, Duration held, Optional<String> lossCause) {
    HoldEnded event = new HoldEnded();
    event.kind = kind;
    event.name = name;
    event.held = TimeLimits.nanos(held);
    event.lossCause = lossCause.orElse("");
    event.commit();
  }

  @Override
  public void leaderChanged(String election) {
    LeaderChanged event = new LeaderChanged();
    event.name = election;
    event.commit();
  }

  @Override
  public void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {
    HandlerEnded event = new HandlerEnded();
    event.kind = kind;
    event.name = name;
    event.took = TimeLimits.nanos(took);
    event.failed = hasFailed;
    event.commit();
  }

  @Override
  public void handlerCutOff(String kind, String name, Duration took) {
    HandlerCutOff event = new HandlerCutOff();
    event.kind = kind;
    event.name = name;
    event.took = TimeLimits.nanos(took);
    event.commit();
  }

  @Override
  public void queueMeasured(String name, QueueDepth depth) {
    QueueMeasured event = new QueueMeasured();
    event.name = name;
    event.waiting = depth.waiting();
    event.taken = depth.taken();
    event.delayed = depth.delayed();
    event.dead = depth.dead();
    event.oldestAge = depth.oldestAge().map(TimeLimits::millis).orElse(Long.MIN_VALUE); // "N/A"
    event.commit();
  }

  @Name("io.cornerstone.recipes.WaitEnded")
  @Label("Wait for a hold")
  @Category(CATEGORY)
  @StackTrace(false)
  static final class WaitEnded extends Event {
    @Label("Kind")
    String kind = "";

    @Label("Name")
    String name = "";

    @Label("Waited")
    @Timespan
    long waited;

    @Label("Outcome")
    String outcome = "";
  }

  @Name("io.cornerstone.recipes.HoldEnded")
  @Label("Hold")
  @Category(CATEGORY)
  @StackTrace(false)
  static final class HoldEnded extends Event {
    @Label("Kind")
    String kind = "";

    @Label("Name")
    String name = "";

    @Label("Held")
    @Timespan
    long held;

    @Label("Cause of the loss")
    String lossCause = "";
  }

  @Name("io.cornerstone.recipes.LeaderChanged")
  @Label("Leadership won")
  @Category(CATEGORY)
  @StackTrace(false)
  static final class LeaderChanged extends Event {
    @Label("Name")
    String name = "";
  }

  @Name("io.cornerstone.recipes.HandlerEnded")
  @Label("Handler or job")
  @Category(CATEGORY)
  @StackTrace(false)
  static final class HandlerEnded extends Event {
    @Label("Kind")
    String kind = "";

    @Label("Name")
    String name = "";

    @Label("Took")
    @Timespan
    long took;

    @Label("Failed")
    boolean failed;
  }

  @Name("io.cornerstone.recipes.HandlerCutOff")
  @Label("Handler or job that was cut off")
  @Category(CATEGORY)
  @StackTrace(false)
  static final class HandlerCutOff extends Event {
    @Label("Kind")
    String kind = "";

    @Label("Name")
    String name = "";

    @Label("Took")
    @Timespan
    long took;
  }

  @Name("io.cornerstone.recipes.QueueMeasured")
  @Label("Depth of a queue")
  @Category(CATEGORY)
  @StackTrace(false)
  static final class QueueMeasured extends Event {
    @Label("Name")
    String name = "";

    @Label("Waiting")
    long waiting;

    @Label("Taken")
    long taken;

    @Label("Delayed")
    long delayed;

    @Label("Dead letters")
    long dead;

    @Label("Age of the oldest item")
    @Timespan(Timespan.MILLISECONDS)
    long oldestAge;
  }
}
