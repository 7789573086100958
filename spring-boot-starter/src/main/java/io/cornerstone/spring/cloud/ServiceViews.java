package io.cornerstone.spring.cloud;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.spring.internal.Calls;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Follows the services that the application has asked for. Both discovery clients read it. */
final class ServiceViews implements AutoCloseable {
  static final String DESCRIPTION = "Cornerstone discovery client";

  private static final Log LOG = Log.of(ServiceViews.class);

  /** A gateway takes names from requests. Above this, the least recently used view is closed. */
  static final int VIEWS_MAX = 1_000;

  private final Supplier<SessionKeeper> sessions;
  private final String prefix;
  private final Consumer<String> onChange;

  /** In the order of their last use. Guarded by this. */
  private final Map<String, View> views = new LinkedHashMap<>(16, 0.75f, true);

  /** Null unless all services are watched. */
  private volatile @Nullable Catalog catalog;

  /**
   * @param firstRead is awaited once, so that an outage does not hold up each lookup
   * @param wasMissed whether a lookup has found no instance, and none has appeared since
   */
  private record View(
      ServiceView<ServiceInstance> instances,
      CompletableFuture<?> firstRead,
      AtomicBoolean wasMissed) {
    List<ServiceInstance> lookUp() {
      List<ServiceInstance> found = List.copyOf(instances.instances());
      if (!found.isEmpty()) {
        return found;
      }
      wasMissed.set(true);
      return List.copyOf(instances.instances()); // One may have appeared before the flag was set.
    }
  }

  /**
   * @param onChange gets the name of a service whose last known instances are outdated
   */
  ServiceViews(Supplier<SessionKeeper> sessions, String prefix, Consumer<String> onChange) {
    this.sessions = sessions;
    this.prefix = prefix;
    this.onChange = onChange;
  }

  /** The last known instances. Fails if the cluster refuses to serve them. */
  CompletableFuture<List<ServiceInstance>> instances(String service) {
    if (service.isEmpty()) {
      return ParkingFuture.completedFuture(List.of());
    }
    View view = view(sessions.get(), service);
    return view.firstRead().thenApply(_ -> view.lookUp());
  }

  private synchronized View view(SessionKeeper keeper, String service) {
    View known = views.get(service);
    if (known != null && !known.instances().ended().isDone()) {
      return known;
    }
    View opened = open(keeper, service);
    views.put(service, opened);
    if (views.size() > VIEWS_MAX) {
      requireNonNull(views.remove(views.keySet().iterator().next())).instances().close();
    }
    return opened;
  }

  private View open(SessionKeeper keeper, String service) {
    Client client = keeper.client();
    ServiceView<ServiceInstance> view =
        new Service<>(client, prefix + service, new InstanceCodec(service)).discover(keeper);
    AtomicBoolean wasMissed = new AtomicBoolean();
    var _ =
        view.listen(instances -> {
          onChange.accept(service);
          Catalog watched = catalog;
          if (!instances.isEmpty() && wasMissed.getAndSet(false) && watched != null) {
            watched.onServices.run();
          }
        });
    var _ = view.ended().whenComplete((result, failure) -> onChange.accept(service));
    CompletableFuture<?> firstRead =
        Calls.within(client.config().callTimeout(), view.ready())
            .thenAccept(isRead -> {
              if (!isRead) {
                LOG.warn("{} has no known instances until the cluster answers", service);
              }
            });
    return new View(view, firstRead, wasMissed);
  }

  /** The names of the services that have a key. While all are watched, these are the last known. */
  CompletableFuture<List<String>> names() {
    Catalog watched = catalog;
    List<String> known = watched == null ? null : watched.names;
    if (known != null) {
      return ParkingFuture.completedFuture(known);
    }
    return sessions
        .get()
        .client()
        .kv()
        .get(range(), GetOptions.DEFAULT.withKeysOnly())
        .thenApply(result -> namesOf(result.kvs()));
  }

  /** Whether {@link #names} needs no answer of the cluster. */
  boolean knowsNames() {
    Catalog watched = catalog;
    return watched != null && watched.names != null;
  }

  private KeyRange range() {
    return prefix.isEmpty() ? KeyRange.all() : KeyRange.prefix(prefix);
  }

  private List<String> namesOf(Collection<KeyValue> keys) {
    return keys.stream()
        .map(kv -> kv.key().utf8().substring(prefix.length()))
        .filter(rest -> rest.indexOf('/') > 0)
        .map(rest -> rest.substring(0, rest.indexOf('/')))
        .filter(name -> !name.contains("!")) // Recipes keep notes beside their names.
        .distinct()
        .toList();
  }

  /**
   * Watches all services until the result is closed.
   *
   * @param onServices runs when the names are first known, and when they change. It also runs when
   *     a service gets an instance after a lookup has found none: the view of a service can lag
   *     behind the names, and a gateway makes no route without an instance. It must not block
   */
  Registration watchAll(Runnable onServices) {
    Catalog started = new Catalog(onServices);
    catalog = started;
    Registration follower = RangeFollower.start(sessions.get().client(), range(), started);
    return () -> {
      catalog = null;
      follower.close();
    };
  }

  private final class Catalog implements RangeFollower.Listener {
    final Runnable onServices;

    /** Null before the first read, and after a refusal. */
    volatile @Nullable List<String> names;

    private boolean isRefusalLogged; // The follower calls one method at a time.

    Catalog(Runnable onServices) {
      this.onServices = onServices;
    }

    @Override
    public void onKeys(Map<Bytes, KeyValue> keys) {
      List<String> now = namesOf(keys.values());
      isRefusalLogged = false;
      if (!now.equals(names)) {
        names = now;
        onServices.run();
      }
    }

    @Override
    public boolean continuesAfter(EtcdException refusal) {
      names = null;
      if (!isRefusalLogged) {
        isRefusalLogged = true;
        LOG.warn(
            "new services stay unnoticed while {} cannot be read: {}; allow that, or set cornerstone.discovery.watch-services=false",
            prefix,
            refusal.getMessage());
      }
      return true;
    }

    @Override
    public void onEnded(EtcdException clientClosed) {
      names = null;
    }
  }

  @Override
  public synchronized void close() {
    views.values().forEach(view -> view.instances().close());
    views.clear();
  }
}
