package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.discovery.Balancer;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceRegistration;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.internal.coordinator.Scope;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Service} of a {@link Coordinator}. It keeps the instances in memory, also in an outage.
 *
 * @param <T> the type of the description of an instance
 */
public final class CoordinatedService<T> {
  private final Scope scope;
  private final Service<T> service;
  private final ServiceView<T> view;
  private final Balancer<T> inTurns = Balancer.roundRobin();

  CoordinatedService(Scope scope, Service<T> service, ServiceView<T> view) {
    this.scope = scope;
    this.service = service;
    this.view = view;
  }

  /**
   * Registers an instance, and again after each lost session, until the result or the coordinator
   * is closed. Waits for the cluster at most for one call timeout, and continues in the background.
   */
  @CanIgnoreReturnValue
  public CoordinatedEntry<T> register(T instance) throws InterruptedException {
    scope.requireOpen();
    ServiceRegistration<T> registration = service.register(scope.sessions(), instance);
    return CoordinatedEntry.start(
        scope, registration.registered(), registration::update, registration::closeAsync);
  }

  /** The last known instances; none before the cluster has answered for the first time. */
  public List<T> instances() {
    return view.instances();
  }

  /** Chooses the instances in turns; empty if there is none. */
  public Optional<T> choose() {
    return choose(inTurns);
  }

  /** Chooses an instance with a balancer; empty if there is none. */
  public Optional<T> choose(Balancer<? super T> balancer) {
    return view.choose(balancer);
  }

  /** Calls a listener after each change, on the callback executor, until the result is closed. */
  @CanIgnoreReturnValue
  public Registration onChange(Consumer<? super List<T>> listener) {
    return scope.addListener(view.listen(listener), this);
  }

  /** The asynchronous recipe. */
  public Service<T> async() {
    return service;
  }
}
