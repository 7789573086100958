package io.cornerstone.cli.console.web;

import io.cornerstone.cli.console.model.Viewer;
import io.cornerstone.cli.inspect.DelayedItems;
import io.cornerstone.cli.inspect.RecipeJson;
import io.cornerstone.cli.inspect.TimerJson;
import io.cornerstone.cli.inspect.TimerList;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.concurrent.CancellationException;

/** The calls about timers and delayed items. Their JSON is that of {@code ctl recipes}. */
final class TimerCalls {
  private static final int PER_PAGE = 25;

  private TimerCalls() {}

  static Object timers(Viewer viewer, Request request) {
    boolean onlyFailed = !request.text("failed").isEmpty();
    return RecipeJson.of(
        list(viewer, request).list(request.text("key"), onlyFailed, request.text("from"), PER_PAGE),
        TimerJson::of);
  }

  static boolean cancel(Viewer viewer, Request request) {
    return list(viewer, request).cancel(request.required("key"));
  }

  static boolean pause(Viewer viewer, Request request) {
    return list(viewer, request).pause(request.required("key"));
  }

  static boolean resume(Viewer viewer, Request request) {
    return list(viewer, request).resume(request.required("key"));
  }

  static boolean runNow(Viewer viewer, Request request) {
    try {
      return list(viewer, request).runNow(request.required("key"));
    } catch (CancellationException e) {
      throw e; // The console is stopping, and the outcome is unknown.
    } catch (IllegalStateException e) {
      throw new Refusal(Refusal.CONFLICT, "Nothing was done: " + e.getMessage());
    }
  }

  static boolean retry(Viewer viewer, Request request) {
    return list(viewer, request).retry(request.required("key"));
  }

  static boolean dismiss(Viewer viewer, Request request) {
    try {
      return list(viewer, request)
          .dismiss(request.required("key"), Instant.parse(request.required("time")));
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("time must be the due time of a dead letter", e);
    }
  }

  static Object delayed(Viewer viewer, Request request) {
    return RecipeJson.of(
        items(viewer, request).list(request.text("key"), request.text("from"), PER_PAGE),
        TimerJson::of);
  }

  static boolean cancelDelayed(Viewer viewer, Request request) {
    return items(viewer, request).cancel(request.required("item"));
  }

  private static TimerList list(Viewer viewer, Request request) {
    return new TimerList(viewer.client(), request.required("name"));
  }

  private static DelayedItems items(Viewer viewer, Request request) {
    return new DelayedItems(viewer.client(), request.required("name"));
  }
}
