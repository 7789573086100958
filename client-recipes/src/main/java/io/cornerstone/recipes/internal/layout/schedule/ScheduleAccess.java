package io.cornerstone.recipes.internal.layout.schedule;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.Schedule;
import java.lang.invoke.MethodHandles;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Creates a {@link Schedule} from a stored expression, whose length has no limit. That class
 * registers the implementation when it is initialized.
 */
public abstract class ScheduleAccess {
  private static volatile @Nullable ScheduleAccess instance;

  /** Called once, by {@link Schedule}. */
  public static void register(ScheduleAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link Schedule} has not been used yet. */
  public static ScheduleAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(Schedule.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("Schedule is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /** As {@link Schedule#cron}, for any length. */
  public abstract Schedule cron(String expression, ZoneId zone);

  /** As {@link Schedule#quartz}, for any length. */
  public abstract Schedule quartz(String expression, ZoneId zone);
}
