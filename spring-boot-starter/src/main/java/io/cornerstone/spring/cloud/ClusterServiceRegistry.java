package io.cornerstone.spring.cloud;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceRegistration;
import io.cornerstone.spring.internal.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.util.Assert;

/**
 * Keeps a key for each registered instance whose status is {@code UP}. The format has no status, so
 * an instance with another one has no key, and callers in all languages leave it.
 */
final class ClusterServiceRegistry implements ServiceRegistry<Registration> {
  private static final Log LOG = Log.of(ClusterServiceRegistry.class);

  private static final String UP = "UP";
  private static final List<String> STATUSES =
      List.of(UP, "DOWN", "OUT_OF_SERVICE", "STARTING", "UNKNOWN");

  /** How long a call waits for the cluster, so that an outage holds up neither start nor stop. */
  private static final Duration WAIT = Duration.ofSeconds(2);

  private static final CompletableFuture<Void> DONE = ParkingFuture.completedFuture(null);

  private final Supplier<Coordinator> coordinators;
  private final String prefix;

  /** Guarded by this. */
  private final Map<Id, Entry> entries = new HashMap<>();

  private record Id(String service, String instance) {
    static Id of(Registration registration) {
      String service = registration.getServiceId();
      Assert.hasText(service, "a registration needs a service id");
      String instance = registration.getInstanceId();
      return new Id(service, instance == null ? InstanceCodec.address(registration) : instance);
    }
  }

  private record Entry(String status, @Nullable ServiceRegistration<ServiceInstance> key) {
    CompletableFuture<?> remove() {
      return key == null ? DONE : key.closeAsync();
    }
  }

  ClusterServiceRegistry(Supplier<Coordinator> coordinators, String prefix) {
    this.coordinators = coordinators;
    this.prefix = prefix;
  }

  @Override
  public void register(@Nullable Registration registration) {
    await(
        publish(coordinators.get(), requireNonNull(registration, "registration")), "registration");
  }

  private synchronized CompletableFuture<?> publish(
      Coordinator coordinator, Registration registration) {
    Id id = Id.of(registration);
    Assert.isTrue(registration.getPort() > 0, "a registration needs a port");
    Entry known = entries.get(id);
    if (known != null && known.key() != null) {
      return known.key().update(registration);
    }
    ServiceRegistration<ServiceInstance> key =
        new Service<>(coordinator.client(), prefix + id.service(), new InstanceCodec(id.service()))
            .register(coordinator.sessions(), registration);
    entries.put(id, new Entry(UP, key));
    return key.registered();
  }

  @Override
  public void deregister(@Nullable Registration registration) {
    Entry removed;
    synchronized (this) {
      removed = entries.remove(Id.of(requireNonNull(registration, "registration")));
    }
    if (removed != null) {
      await(removed.remove(), "removal");
    }
  }

  @Override
  public void setStatus(Registration registration, String status) {
    String next = status.toUpperCase(Locale.ROOT);
    Assert.isTrue(
        STATUSES.contains(next), () -> "the status must be one of " + STATUSES + ": " + status);
    await(change(registration, next), "change of status");
  }

  private synchronized CompletableFuture<?> change(Registration registration, String status) {
    Id id = Id.of(registration);
    Entry known = entries.get(id);
    if (known == null) {
      throw new IllegalStateException(
          "the instance is not registered: " + Printable.of(id.instance()));
    }
    if (status.equals(UP)) {
      return publish(coordinators.get(), registration);
    }
    entries.put(id, new Entry(status, null));
    return known.remove();
  }

  @Override
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The interface's signature.
  public synchronized <T> T getStatus(Registration registration) {
    Entry known = entries.get(Id.of(registration));
    return (T) (known == null ? "UNKNOWN" : known.status());
  }

  @Override
  public void close() {
    List<Entry> removed;
    synchronized (this) {
      removed = new ArrayList<>(entries.values());
      entries.clear();
    }
    await(
        ParkingFuture.allOf(
            removed.stream().map(Entry::remove).toArray(CompletableFuture<?>[]::new)),
        "removal");
  }

  private static void await(CompletableFuture<?> change, String what) {
    if (!Calls.join(Calls.within(WAIT, change))) {
      LOG.warn(
          "the cluster has not confirmed the {} of an instance; it continues in the background",
          what);
    }
  }
}
