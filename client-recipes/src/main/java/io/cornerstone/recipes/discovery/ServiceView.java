package io.cornerstone.recipes.discovery;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners.Backlog;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.OwnWrites;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The current instances of a {@link Service}, in memory. While the cluster is unreachable, the view
 * keeps the last known instances. If the description of an instance cannot be decoded, the instance
 * is logged and ignored.
 *
 * @param <T> the type of the description of an instance
 */
public final class ServiceView<T> implements AutoCloseable {
  private static final Log LOG = Log.of(ServiceView.class);

  private final Codec<T> codec;
  private final CompletableFuture<ServiceView<T>> ready = new ParkingFuture<>();
  private final CompletableFuture<Void> ended = new ParkingFuture<>();
  private final Slot follower = new Slot();
  private final ChangeListeners<List<T>> listeners;
  private final KnownInstances<T> instances;
  private final RandomGenerator random;

  private ServiceView(Client client, Codec<T> codec) {
    this.listeners =
        new ChangeListeners<>(
            client.callbackExecutor(), LOG, "the instances of a service", Backlog.NEWEST);
    this.codec = codec;
    this.random = Environment.of(client).random();
    this.instances = new KnownInstances<>(this::decode, random);
  }

  static <T> ServiceView<T> start(Client client, Bytes prefix, Codec<T> codec, OwnWrites own) {
    ServiceView<T> view = new ServiceView<>(client, codec);
    Registration listening = own.listen(prefix, view.instances); // First, so that none is missed.
    var _ = view.ended.whenComplete((closed, refusal) -> listening.close());
    view.follower.put(
        RangeFollower.start(client, KeyRange.prefix(prefix), view.new Keys(client, prefix)));
    return view;
  }

  /**
   * Completes with this view once the instances are known. Fails if the cluster refuses to serve
   * them, or the view is closed before.
   */
  public CompletableFuture<ServiceView<T>> ready() {
    return ready.copy();
  }

  /**
   * Completes when the view is no longer updated: normally if it was closed, otherwise with the
   * {@link EtcdException} that ended it.
   */
  public CompletableFuture<Void> ended() {
    return ended.copy();
  }

  /** The registered instances, in the order of their keys. */
  public List<T> instances() {
    return instances.get();
  }

  /**
   * Calls a listener with the instances after each change, on the client's callback executor, one
   * call at a time. The current instances are not reported; see {@link #instances}. Listeners do
   * not wait for each other. Changes that arrive while a listener is busy cause one call.
   *
   * @return removes the listener
   */
  public Registration listen(Consumer<? super List<T>> listener) {
    return listeners.add(listener);
  }

  /** Chooses an instance for the next call; empty if there is none. */
  public Optional<T> choose(Balancer<? super T> balancer) {
    List<T> present = instances.get();
    return present.isEmpty()
        ? Optional.empty()
        : Optional.of(present.get(requireNonNull(balancer, "balancer").choose(present)));
  }

  @Override
  public void close() {
    follower.close();
    listeners.close();
    ready.cancel(false);
    ended.complete(null);
  }

  private Optional<T> decode(Bytes key, Bytes value) {
    try {
      return Optional.of(codec.decode(value));
    } catch (Throwable e) {
      LOG.warn("an instance of a service cannot be decoded; it is left out: {}", key, e);
      return Optional.empty();
    }
  }

  private final class Keys implements RangeFollower.Listener {
    // Owned by the calls of the filter, which come one after the other.
    private final Map<Bytes, Bytes> encoded = new HashMap<>(); // So each is decoded once.
    private Instances<T> reported = Instances.none(random);

    // Owned by the calls of the follower. The sets have what has come since the last onKeys.
    private long revision;
    private Set<Bytes> changedKeys = new HashSet<>();
    private Set<Long> deletions = new HashSet<>();

    private final InstanceKeys filter;

    Keys(Client client, Bytes prefix) {
      this.filter = new InstanceKeys(client, prefix, this::onInstances, ended::isDone);
    }

    @Override
    public void onChanged(Bytes key) {
      changedKeys.add(key);
    }

    @Override
    public void onDeleted(long deletedAt) {
      deletions.add(deletedAt);
    }

    @Override
    public void onRevision(long next) {
      revision = next;
    }

    @Override
    public void onKeys(Map<Bytes, KeyValue> keys) {
      Map<Bytes, Optional<KeyValue>> changes = new TreeMap<>();
      changedKeys.forEach(key -> changes.put(key, Optional.ofNullable(keys.get(key))));
      Set<Long> deletedAt = deletions;
      changedKeys = new HashSet<>(); // A cleared set would keep the size of the first list.
      deletions = new HashSet<>();
      filter.update(changes, revision, deletedAt);
    }

    private void onInstances(Map<Bytes, Optional<KeyValue>> changes, long completeRevision) {
      if (ended.isDone()) {
        return;
      }
      List<T> before = reported;
      changes.forEach(this::apply);
      instances.watched(reported, completeRevision);
      if (!reported.equals(before)) {
        listeners.report(reported);
      }
      ready.complete(ServiceView.this);
    }

    private void apply(Bytes key, Optional<KeyValue> instance) {
      Optional<Bytes> value = instance.map(KeyValue::value);
      Bytes last = value.isPresent() ? encoded.put(key, value.get()) : encoded.remove(key);
      if (!value.equals(Optional.ofNullable(last))) {
        reported = reported.with(key, value.flatMap(bytes -> decode(key, bytes)));
      }
    }

    @Override
    public void onEnded(EtcdException cause) {
      if (!ready.completeExceptionally(cause) && !Failures.isClientClosed(cause)) {
        LOG.warn("changes of a service are no longer received", cause);
      }
      ended.completeExceptionally(cause);
    }
  }
}
