package io.cornerstone.recipes.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import java.time.Duration;

/**
 * Makes a recipe poll while a server has no room for its watcher. The refusal reaches the recipe
 * after a pause, as a gap in the events, so that it reads and watches again. Other clients could
 * otherwise end its holds and waits by opening many watchers.
 */
public record WatchRetry(Client client, WatchListener recipe) implements WatchListener {
  private static final String NO_ROOM = "etcdserver: too many watchers";
  private static final Duration PAUSE = Duration.ofSeconds(1);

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
      Delays.after(PAUSE, client.callbackExecutor())
          .execute(() -> recipe.onClosed(new WatchEnd.Compacted(0, 0)));
    } else {
      recipe.onClosed(end);
    }
  }
}
