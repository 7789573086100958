package io.cornerstone.recipes.grpc;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.cornerstone.client.Client;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.recipes.discovery.Service;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A name resolver for gRPC channels, which finds the instances of a {@link Service} and follows
 * their changes.
 *
 * <pre>{@code
 * NameResolverRegistry.getDefaultRegistry().register(new ServiceNameResolverProvider(client));
 * Channel orders =
 *     Grpc.newChannelBuilder("etcd:///services/orders", credentials)
 *         .defaultLoadBalancingPolicy("round_robin")
 *         .build();
 * }</pre>
 *
 * <p>The instances register with {@link Endpoint#CODEC}, or through etcd's Go package {@code
 * naming/endpoints}. The client must stay open as long as the channels are in use.
 */
public final class ServiceNameResolverProvider extends NameResolverProvider {
  /** The URI scheme of the targets. */
  public static final String SCHEME = "etcd";

  private static final int PRIORITY = 5; // The default of gRPC.

  private final Client client;

  /** Creates a provider that finds the instances with this client. */
  public ServiceNameResolverProvider(Client client) {
    this.client = requireNonNull(client, "client");
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  @Override
  protected int priority() {
    return PRIORITY;
  }

  @Override
  public String getDefaultScheme() {
    return SCHEME;
  }

  @Override
  public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
    if (!SCHEME.equals(target.getScheme())) {
      return null;
    }
    String path = target.getPath();
    if (path == null || path.length() < 2) {
      throw new IllegalArgumentException(
          "a target must be etcd:///<service name>: " + Endpoints.withoutLogin(target.toString()));
    }
    String name = path.substring(1);
    return new ServiceNameResolver(
        new Service<>(client, name, Endpoint.CODEC),
        name,
        args.getSynchronizationContext(),
        requireNonNullElse(args.getOffloadExecutor(), client.callbackExecutor()));
  }
}
