package io.cornerstone.recipes.internal.hold;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.ephemeral.JointDeletion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Several keys that are held together: the hold is lost with the first of them. */
public final class JointHold extends AbstractHold {
  /** A server accepts 128 conditions in a transaction by default, and the caller needs some. */
  private static final int KEYS_COMPARED_IN_FULL_MAX = 50;

  private final Client client;
  private final List<OwnedKey> keys;
  private final boolean arePermits;
  private final Runnable afterRelease;

  /**
   * @param keys at least one
   * @param arePermits whether the keys may be written again, as those of permits are after a wait
   * @param afterRelease runs after each call of {@link #release}, when the keys are deleted
   */
  public JointHold(Client client, List<OwnedKey> keys, boolean arePermits, Runnable afterRelease) {
    this.arePermits = arePermits;
    this.client = client;
    this.keys = List.copyOf(keys);
    this.afterRelease = afterRelease;
  }

  /** Combines holds of mutexes that were taken one after the other. */
  public static JointHold of(Client client, List<Hold> holds) {
    List<OwnedKey> keys = new ArrayList<>();
    for (Hold hold : holds) {
      keys.addAll(hold instanceof JointHold joint ? joint.keys : List.of((OwnedKey) hold));
    }
    return new JointHold(client, keys, false, () -> {});
  }

  @Override
  public Bytes key() {
    return keys.get(0).key();
  }

  @Override
  public long fencingToken() {
    long token = keys.get(0).fencingToken();
    // Neither the smallest nor the greatest token would order all holders of each name.
    if (keys.getLast().fencingToken() != token) {
      throw new IllegalStateException(
          "these locks were taken one by one, so each has its own fencing token; use the hold of"
              + " each lock, or take all names in the outermost call");
    }
    return token;
  }

  @Override
  public List<Compare> compares() {
    if (keys.size() <= KEYS_COMPARED_IN_FULL_MAX) {
      return keys.stream().flatMap(key -> key.compares().stream()).toList();
    }
    return keys.stream().map(this::isIntact).toList();
  }

  /** The create revision shows each deletion, but not that another client has changed the lease. */
  private Compare isIntact(OwnedKey key) {
    return arePermits
        ? Compare.createRevision(key.key(), Relation.EQUAL, key.fencingToken())
        : Compare.modRevision(key.key(), Relation.EQUAL, key.fencingToken());
  }

  @Override
  public boolean isHeld() {
    return keys.stream().allMatch(OwnedKey::isHeld);
  }

  @Override
  public Duration remaining() {
    return keys.stream().map(OwnedKey::remaining).min(Comparator.naturalOrder()).orElseThrow();
  }

  @Override
  public Optional<String> lossDetail() {
    return keys.stream().flatMap(key -> key.lossDetail().stream()).findFirst();
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    AtomicBoolean isTold = new AtomicBoolean();
    List<Registration> added =
        keys.stream()
            .map(key ->
                key.onLost(cause -> {
                  if (isTold.compareAndSet(false, true)) {
                    listener.accept(cause);
                  }
                }))
            .toList();
    return () -> added.forEach(Registration::close);
  }

  @Override
  public Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    List<Registration> added = keys.stream().map(key -> key.onReleaseRequested(listener)).toList();
    return () -> added.forEach(Registration::close);
  }

  @Override
  protected Client client() {
    return client;
  }

  @Override
  protected List<WorkGroup> groups() {
    return keys.stream().map(OwnedKey::work).toList();
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    JointDeletion joint = JointDeletion.of(client, keys.size());
    List<CompletableFuture<ReleaseOutcome>> releases =
        keys.stream().map(key -> key.release(joint)).toList();
    return ParkingFuture.allOf(releases.toArray(CompletableFuture<?>[]::new))
        .whenComplete((done, failure) -> afterRelease.run())
        .thenApply(done ->
            releases.stream().allMatch(one -> Waiting.join(one) == ReleaseOutcome.RELEASED)
                ? ReleaseOutcome.RELEASED
                : ReleaseOutcome.ALREADY_LOST);
  }
}
