package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.discovery.Balancer;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.grpc.Endpoint;
import io.cornerstone.recipes.grpc.ServiceNameResolverProvider;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverRegistry;

/** The code of {@code docs/recipes/discovery.md}. */
@SuppressWarnings("UnusedVariable")
abstract class DiscoveryPage extends Surroundings {
  void withCoordinator() throws Exception {
    CoordinatedService<String> orders = coordinator.service("services/orders", Codec.UTF8);
    orders.register("10.0.0.7:8080"); // In each instance.
    String address = orders.choose().orElseThrow(); // In each caller, for each call.
  }

  void example() throws Exception {
    Service<String> orders = new Service<>(client, "services/orders", Codec.UTF8);
    orders.register(sessions, "10.0.0.7:8080").registered().join();
    ServiceView<String> view = orders.discover().ready().join();
    String address = view.choose(Balancer.sticky(userId)).orElseThrow();
  }

  void grpcChannel() throws Exception {
    new Service<>(client, "services/billing", Endpoint.CODEC)
        .register(sessions, Endpoint.of("10.0.0.7:9090"));

    NameResolverRegistry.getDefaultRegistry().register(new ServiceNameResolverProvider(client));
    ManagedChannel billing =
        Grpc.newChannelBuilder("etcd:///services/billing", InsecureChannelCredentials.create())
            .defaultLoadBalancingPolicy("round_robin")
            .build();
  }
}
