package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.discovery.Balancer;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceRegistration;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.follow.Follower;
import io.cornerstone.recipes.internal.follow.LiveCopy;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners.Backlog;
import io.cornerstone.recipes.session.SessionKeeper;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Service} of a {@link Coordinator}. It keeps the instances in memory, also in an outage
 * and while the cluster refuses to serve them.
 *
 * <pre>{@code
 * CoordinatedService<String> orders = coordinator.service("services/orders", Codec.UTF8);
 * orders.register("10.0.0.7:8080"); // In each instance.
 * String address = orders.choose().orElseThrow(); // In each caller, for each call.
 * }</pre>
 *
 * <p>A coordinator always follows about 200 services and configurations. It stops following a
 * further one while that is idle and has no listener; the next call then reads it again, and waits
 * for at most a second.
 *
 * <p>In an outage, a new lookup has the last known instances if the coordinator still follows the
 * service with the same codec object. Otherwise, or if each earlier lookup was in an outage too, it
 * has none.
 *
 * @param <T> the type of the description of an instance
 */
public final class CoordinatedService<T> {
  private final Context context;
  private final String name;
  private final Service<T> service;
  private final Follower<ServiceView<T>, List<T>> view;
  private final Balancer<T> inTurns = Balancer.roundRobin();

  private CoordinatedService(
      Context context, String name, Service<T> service, Follower<ServiceView<T>, List<T>> view) {
    this.context = context;
    this.name = name;
    this.service = service;
    this.view = view;
  }

  static <T> CoordinatedService<T> open(Context context, String name, Codec<T> codec)
      throws InterruptedException {
    Service<T> service = new Service<>(context.client(), name, codec);
    Source<T> source = new Source<>(service, context.sessions());
    Follower<ServiceView<T>, List<T>> follower =
        Follower.open(context, "service", name, List.of(Service.class, name, codec), source);
    return new CoordinatedService<>(context, name, service, follower);
  }

  /**
   * Registers an instance, and again after each lost session, until the result or the coordinator
   * is closed. Waits for the cluster at most for one call timeout, and continues in the background.
   * Once the cluster has confirmed this call, an update or the close, {@link #instances} and {@link
   * #choose} show the change everywhere in this coordinator.
   */
  @CanIgnoreReturnValue
  public CoordinatedEntry<T> register(T instance) throws InterruptedException {
    return CoordinatedEntry.start(
        context,
        name,
        NameUse.SERVICE,
        () -> {
          ServiceRegistration<T> own = service.register(context.sessions(), instance);
          return new CoordinatedEntry.Kept<>(own.registered(), own::update, own::closeAsync);
        });
  }

  /** The last known instances; none before the cluster has answered for the first time. */
  public List<T> instances() {
    return view.get();
  }

  /** Chooses the instances in turns; empty if there is none. */
  public Optional<T> choose() {
    return choose(inTurns);
  }

  /** Chooses an instance with a balancer; empty if there is none. */
  public Optional<T> choose(Balancer<? super T> balancer) {
    return view.current().choose(balancer);
  }

  /**
   * Calls a listener with the current instances, and then after each change, until the result is
   * closed. All calls run on the callback executor, so the first may come after this method has
   * returned. There are no instances before the cluster has answered for the first time. Changes
   * that arrive while the listener is busy cause one call.
   */
  @CanIgnoreReturnValue
  public Registration follow(Consumer<? super List<T>> listener) {
    return view.follow(requireNonNull(listener, "listener"));
  }

  /** As {@link #follow}, but without the current instances. */
  @CanIgnoreReturnValue
  public Registration onChange(Consumer<? super List<T>> listener) {
    requireNonNull(listener, "listener");
    return view.onChange(listener);
  }

  /** The asynchronous recipe. */
  public Service<T> async() {
    return service;
  }

  private record Source<T>(Service<T> service, SessionKeeper sessions)
      implements LiveCopy.Source<ServiceView<T>, List<T>> {
    @Override
    public ServiceView<T> open(@Nullable ServiceView<T> earlier) {
      return service.discover(sessions);
    }

    @Override
    public CompletableFuture<?> ready(ServiceView<T> view) {
      return view.ready();
    }

    @Override
    public CompletableFuture<?> ended(ServiceView<T> view) {
      return view.ended();
    }

    @Override
    public List<T> get(ServiceView<T> view) {
      return view.instances();
    }

    @Override
    public boolean isChange(List<T> first) {
      return !first.isEmpty();
    }

    @Override
    public Backlog backlog() {
      return Backlog.NEWEST;
    }

    @Override
    public Registration listen(ServiceView<T> view, Consumer<List<T>> listener) {
      return view.listen(listener);
    }

    @Override
    public void close(ServiceView<T> view) {
      view.close();
    }
  }
}
