package io.cornerstone.recipes.discovery;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.ephemeral.KeptKey;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.watch.OwnWrites;
import io.cornerstone.recipes.session.SessionKeeper;

/**
 * A service with any number of instances, which register themselves and are found by consumers.
 *
 * <pre>{@code
 * Service<String> orders = new Service<>(client, "services/orders", Codec.UTF8);
 * orders.register(sessions, "10.0.0.7:8080");            // In each provider.
 *
 * ServiceView<String> view = orders.discover();          // In each consumer, once.
 * Balancer<String> balancer = Balancer.roundRobin();
 * String address = view.choose(balancer).orElseThrow();  // For each call, without a request.
 * }</pre>
 *
 * <p>An instance that dies disappears when its session ends. For service {@code a}, each key under
 * {@code a/} is an instance, including keys written by other tools, but not those of other recipes
 * or of the service {@code a/b}. Thread-safe.
 *
 * @param <T> the type of the description of an instance, such as its address
 */
public final class Service<T> {
  private final Client client;
  private final Bytes prefix;
  private final Subject subject;
  private final Codec<T> codec;

  /**
   * Creates a service object. Sends no request.
   *
   * @param name what providers and consumers agree on; not empty
   */
  public Service(Client client, String name, Codec<T> codec) {
    this.client = requireNonNull(client, "client");
    this.prefix = Bytes.of(Arguments.requireName(name) + "/");
    this.subject = new Subject(RecipeKind.SERVICE, name);
    this.codec = requireNonNull(codec, "codec");
  }

  /**
   * Registers an instance, and registers it again after each loss of the session, until the
   * registration is closed.
   */
  public ServiceRegistration<T> register(SessionKeeper sessions, T instance) {
    requireNonNull(sessions, "sessions");
    return new ServiceRegistration<>(
        KeptKey.start(sessions, subject, codec.encode(instance)), codec);
  }

  /** Starts to follow the instances. The caller must close the view. */
  public ServiceView<T> discover() {
    return ServiceView.start(client, prefix, codec, new OwnWrites());
  }

  /**
   * As {@link #discover()}, for a process that also registers instances with these sessions. The
   * view shows each of those changes as soon as the cluster has confirmed it, even if its watch
   * lags.
   */
  public ServiceView<T> discover(SessionKeeper sessions) {
    return ServiceView.start(
        client, prefix, codec, KeptKey.ownWritesOf(requireNonNull(sessions, "sessions")));
  }
}
