package io.cornerstone.cli.console.web;

import io.cornerstone.cli.console.model.ClusterStatus;
import io.cornerstone.cli.console.model.KeyTree;
import io.cornerstone.cli.console.model.KeyVersions;
import io.cornerstone.cli.console.model.Viewer;
import io.cornerstone.cli.inspect.JobAction;
import io.cornerstone.cli.inspect.Phrases;
import io.cornerstone.cli.inspect.RecipeKeys;
import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.operator.Quota;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** The calls that pages make as their user. A GET reads, and a POST changes the cluster. */
final class Api {
  /** Short, because a browser has only six connections for all its tabs of the console. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(1);

  private interface Read extends BiFunction<Viewer, Request, Object> {}

  /** Returns false if what the user saw has changed. */
  private interface Write extends BiFunction<Viewer, Request, Boolean> {}

  private final Map<String, Read> reads = new HashMap<>();
  private final Map<String, Write> writes = new HashMap<>();
  private final RecentChanges recentChanges = new RecentChanges();
  private final boolean allowsWrites;
  private final Semaphore waiters;

  /**
   * @param waitersMax the number of requests that may wait for changes; others return at once
   */
  Api(boolean allowsWrites, int waitersMax) {
    this.allowsWrites = allowsWrites;
    this.waiters = new Semaphore(waitersMax);
    reads.put("changes", this::changes);
    reads.put("cluster", (viewer, request) -> ClusterStatus.read(viewer));
    reads.put(
        "quota",
        (viewer, request) ->
            Map.of("warning", Quota.warning(viewer.client(), viewer.readableKey()).orElse("")));
    reads.put("keys", Api::keys);
    reads.put("key", (viewer, request) -> key(viewer, request).history(request.number("revision")));
    reads.put("recipes", RecipeCalls::recipes);
    reads.put("recipe", RecipeCalls::recipe);
    reads.put("sessions", RecipeCalls::sessions);
    reads.put("session", RecipeCalls::session);
    reads.put("dead-letters", RecipeCalls::deadLetters);
    writes.put("dead-letter/retry", RecipeCalls::retry);
    writes.put("dead-letter/retry-all", RecipeCalls::retryAll);
    writes.put("dead-letter/drop", RecipeCalls::drop);
    reads.put("timers", TimerCalls::timers);
    writes.put("timer/cancel", TimerCalls::cancel);
    writes.put("timer/pause", TimerCalls::pause);
    writes.put("timer/resume", TimerCalls::resume);
    writes.put("timer/run", TimerCalls::runNow);
    writes.put("timer/retry", TimerCalls::retry);
    writes.put("timer/dismiss", TimerCalls::dismiss);
    reads.put("delayed", TimerCalls::delayed);
    writes.put("delayed/cancel", TimerCalls::cancelDelayed);
    writes.put("recipe/release", RecipeCalls::release);
    for (JobAction action : JobAction.values()) {
      writes.put(
          "job/" + Phrases.of(action).replace(' ', '-'),
          (viewer, request) -> RecipeCalls.change(action, viewer, request));
    }
    writes.put(
        "key/put",
        (viewer, request) -> key(viewer, request).put(request.base64("value"), seen(request)));
    writes.put("key/delete", (viewer, request) -> key(viewer, request).delete(seen(request)));
  }

  Object read(String name, Viewer viewer, Request request) {
    return find(reads, name).apply(viewer, request);
  }

  void write(String name, Viewer viewer, Request request) {
    Write write = find(writes, name);
    if (!allowsWrites) {
      throw new Refusal(
          Refusal.FORBIDDEN, "The console is read-only. Start it with --allow-writes.");
    }
    recentChanges.requireFirst(request.text("changeId"));
    if (!write.apply(viewer, request)) {
      throw new Refusal(Refusal.CONFLICT, "It has changed in the meantime, so nothing was done.");
    }
  }

  private static <T> T find(Map<String, T> calls, String name) {
    T call = calls.get(name);
    if (call == null) {
      throw new Refusal(Refusal.NOT_FOUND, "There is no such call.");
    }
    return call;
  }

  private Object changes(Viewer viewer, Request request) {
    Bytes prefix = request.key("prefix");
    boolean isForRecipes = !request.text("recipes").isEmpty();
    Predicate<Bytes> isWanted =
        key -> key.startsWith(prefix) && !(isForRecipes && RecipeKeys.of(key).isEmpty());
    boolean mayWait = waiters.tryAcquire();
    try {
      return viewer.changes(
          request.number("position"), isWanted, mayWait ? WAIT_MAX : Duration.ZERO);
    } finally {
      if (mayWait) {
        waiters.release();
      }
    }
  }

  private static Object keys(Viewer viewer, Request request) {
    KeyTree tree = new KeyTree(viewer, request.key("prefix"));
    String search = request.text("search");
    return search.isEmpty()
        ? tree.list(request.key("from"))
        : tree.search(search, request.key("from"));
  }

  private static KeyVersions key(Viewer viewer, Request request) {
    return new KeyVersions(viewer.client(), request.key("key"));
  }

  private static long seen(Request request) {
    request.required("modRevision");
    return request.number("modRevision");
  }
}
