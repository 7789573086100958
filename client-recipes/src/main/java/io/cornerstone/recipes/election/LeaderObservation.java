package io.cornerstone.recipes.election;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running observation of an election; see {@link Election#observe}. */
public final class LeaderObservation implements Registration {
  private static final Log LOG = Log.of(LeaderObservation.class);

  private final Bytes prefix;
  private final Consumer<? super Optional<Leader>> listener;
  private final CompletableFuture<Void> ended = new ParkingFuture<>();
  private final Slot follower = new Slot();
  private @Nullable Optional<Leader> reported; // Null before the first call of the listener.

  private LeaderObservation(Bytes prefix, Consumer<? super Optional<Leader>> listener) {
    this.prefix = prefix;
    this.listener = listener;
  }

  static LeaderObservation start(
      Client client, Bytes prefix, Consumer<? super Optional<Leader>> listener) {
    LeaderObservation observation = new LeaderObservation(prefix, listener);
    observation.follower.put(
        RangeFollower.start(client, ContenderNames.range(prefix), observation.new Keys()));
    return observation;
  }

  /**
   * Completes when the observation has ended: normally if it was closed, otherwise with the {@link
   * EtcdException} that ended it.
   */
  public CompletableFuture<Void> ended() {
    return ended.copy();
  }

  @Override
  public void close() {
    follower.close();
    ended.complete(null);
  }

  private final class Keys implements RangeFollower.Listener {
    @Override
    public void onKeys(Map<Bytes, KeyValue> keys) {
      Optional<Leader> leader =
          keys.values().stream()
              .filter(kv -> ContenderNames.isContender(prefix, kv))
              .min(Comparator.comparingLong(KeyValue::createRevision))
              .map(Leader::of);
      if (!leader.equals(reported)) {
        reported = leader;
        Listeners.callLogged(
            LOG,
            "an observer of an election threw; it is still called for later changes",
            () -> listener.accept(leader));
      }
    }

    @Override
    public void onEnded(EtcdException cause) {
      ended.completeExceptionally(cause);
    }
  }
}
