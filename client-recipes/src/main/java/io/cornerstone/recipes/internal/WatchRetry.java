package io.cornerstone.recipes.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.internal.environment.Environment;
import java.time.Duration;

/**
 * Makes a recipe poll while a server has no room for its watcher. Other clients could otherwise end
 * its holds and waits by opening many watchers. A revision that is too large for the server to
 * deliver is reported as a gap in the events.
 *
 * @param poll reads and watches again; runs on the callback executor, a pause after the refusal
 */
public record WatchRetry(Client client, WatchListener recipe, Runnable poll)
    implements WatchListener {
  private static final String NO_ROOM = "etcdserver: too many watchers";
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** Reports the refusal as a gap in the events, after which the recipe reads and watches again. */
  public WatchRetry(Client client, WatchListener recipe) {
    this(client, recipe, () -> recipe.onClosed(new WatchEnd.Compacted(0, 0)));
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
    if (end instanceof WatchEnd.Refused refused && refused.reason().startsWith(NO_ROOM)) {
      Environment.of(client).after(Backoff.about(PAUSE, client), poll);
    } else if (end instanceof WatchEnd.Refused refused && refused.isRevisionTooLarge()) {
      recipe.onClosed(new WatchEnd.Compacted(0, 0));
    } else {
      recipe.onClosed(end);
    }
  }
}
