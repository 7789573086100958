package io.cornerstone.recipes.internal.watch;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Makes a recipe poll while a server has no room for its watcher. Other clients could otherwise end
 * its holds and waits by opening many watchers. A revision that is too large for the server to
 * deliver is reported as a gap in the events.
 *
 * @param poll reads and watches again; runs on the callback executor, a pause after the refusal
 */
public record WatchRetry(Client client, WatchListener recipe, Runnable poll)
    implements WatchListener {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final WatchEnd GAP = new WatchEnd.Compacted(0, 0);

  /** Reports the refusal as a gap in the events, after which the recipe reads and watches again. */
  public WatchRetry(Client client, WatchListener recipe) {
    this(client, recipe, () -> recipe.onClosed(GAP));
  }

  /** The same for a listener that is not wrapped: passes on the end of its watcher. */
  public static void report(Client client, WatchEnd end, Consumer<WatchEnd> recipe) {
    route(client, end, recipe, () -> recipe.accept(GAP));
  }

  @Override
  public void onEvents(WatchBatch batch) {
    recipe.onEvents(batch);
  }

  @Override
  public void onProgress(long revision) {
    recipe.onProgress(revision);
  }

  @Override
  public void onConnectionChange(boolean isConnected) {
    recipe.onConnectionChange(isConnected);
  }

  @Override
  public void onClosed(WatchEnd end) {
    route(client, end, recipe::onClosed, poll);
  }

  private static void route(Client client, WatchEnd end, Consumer<WatchEnd> recipe, Runnable poll) {
    if (end instanceof WatchEnd.Refused refused && refused.isOutOfRoom()) {
      Environment.of(client).after(Backoff.about(PAUSE, client), poll);
    } else if (end instanceof WatchEnd.Refused refused && refused.isRevisionTooLarge()) {
      recipe.accept(GAP);
    } else {
      recipe.accept(end);
    }
  }
}
