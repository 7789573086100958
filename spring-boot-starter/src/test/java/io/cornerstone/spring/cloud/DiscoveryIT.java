package io.cornerstone.spring.cloud;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.grpc.Endpoint;
import io.cornerstone.spring.AdapterCluster;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;

class DiscoveryIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final ApplicationContextRunner runner =
      cluster
          .runner(CornerstoneDiscoveryAutoConfiguration.class)
          .withPropertyValues(
              "spring.application.name=orders",
              "server.address=127.0.0.1",
              "cornerstone.discovery.drain-delay=0");

  private final ApplicationContextRunner serving =
      runner.withPropertyValues("local.server.port=8080");

  private List<String> stored() {
    return cluster.under("services/orders/").stream().map(kv -> kv.value().utf8()).toList();
  }

  private static List<ServiceInstance> orders(ConfigurableApplicationContext context) {
    return context.getBean(DiscoveryClient.class).getInstances("orders");
  }

  @Test
  void registersInTheFormatOfGoWhileTheContextRuns() {
    List<Object> events = new CopyOnWriteArrayList<>();
    serving
        .withInitializer(context -> context.addApplicationListener(events::add))
        .run(context -> {
          eventually(() -> !stored().isEmpty());
          assertThat(stored())
              .containsExactly("{\"Op\":0,\"Addr\":\"127.0.0.1:8080\",\"Metadata\":null}");
          assertThat(events).hasAtLeastOneElementOfType(InstanceRegisteredEvent.class);
          context.stop();
          eventually(() -> stored().isEmpty());
          context.start();
          eventually(() -> stored().size() == 1);
        });
    eventually(() -> stored().isEmpty());
  }

  @Test
  void findsWhatWasRegistered() {
    serving
        .withPropertyValues(
            "server.address=::1",
            "server.ssl.bundle=web",
            "local.management.port=9090",
            "cornerstone.discovery.instance-id=first",
            "cornerstone.discovery.metadata.zone=z\"1")
        .run(context -> {
          eventually(() -> orders(context).size() == 1);
          ServiceInstance found = orders(context).get(0);
          assertThat(found.getUri())
              .isEqualTo(URI.create("https://[::1]:8080"))
              .isEqualTo(context.getBean(Registration.class).getUri());
          assertThat(found.getServiceId()).isEqualTo("orders");
          assertThat(found.getInstanceId()).isEqualTo("first");
          assertThat(found.getMetadata())
              .containsEntry("zone", "z\"1")
              .containsEntry("management.port", "9090");
          assertThat(Endpoint.CODEC.decode(Bytes.of(stored().get(0))).address())
              .isEqualTo("[::1]:8080");
        });
  }

  @Test
  void findsInstancesOfGoAndSkipsOtherKeys() {
    cluster.put(
        "services/orders/127.0.0.1:1",
        "{\"Op\":0,\"Addr\":\"127.0.0.1:1\",\"Metadata\":{\"weight\":3,\"tags\":[\"a\"],\"x\":null}}");
    cluster.put("services/orders/b", "{\"Addr\":\"127.0.0.1:2\",\"Metadata\":\"blue\"}");
    cluster.put("services/orders/deleted", "{\"Op\":1,\"Addr\":\"127.0.0.1:3\"}");
    cluster.put("services/orders/url", "{\"Addr\":\"http://127.0.0.1:4\"}");
    cluster.put("services/orders/junk", "{");
    cluster.put("services/orders-old/a", "{\"Addr\":\"127.0.0.1:5\"}");
    cluster.put("services/orders!about/1-1", "{}");
    cluster.put("services/note", "no service");
    runner.run(context -> {
      DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
      assertThat(orders(context))
          .extracting(ServiceInstance::getInstanceId)
          .containsExactly("127.0.0.1:1", "127.0.0.1:2");
      assertThat(orders(context))
          .extracting(ServiceInstance::getMetadata)
          .containsExactly(Map.of("weight", "3", "tags", "[\"a\"]"), Map.of("metadata", "blue"));
      assertThat(discovery.getServices()).containsExactlyInAnyOrder("orders", "orders-old");
      assertThat(discovery.getInstances("unknown")).isEmpty();

      ReactiveDiscoveryClient reactive =
          new ReactiveClusterDiscoveryClient(context.getBean(ServiceViews.class));
      Flux<ServiceInstance> instances = reactive.getInstances("orders");
      assertThat(instances.collectList().block()).isEqualTo(orders(context));
      assertThat(reactive.getServices().collectList().block()).isEqualTo(discovery.getServices());
      cluster.client().kv().delete("services/orders/b").join();
      eventually(() -> instances.toStream().count() == 1);
    });
  }

  @Test
  void anInstanceThatIsNotUpHasNoKey() {
    serving.run(context -> {
      ServiceRegistry<Registration> registry = context.getBean(ClusterServiceRegistry.class);
      Registration self = context.getBean(Registration.class);
      assertThat(registry.<String>getStatus(self)).isEqualTo("UP");

      registry.setStatus(self, "OUT_OF_SERVICE");
      eventually(() -> stored().isEmpty());
      assertThat(registry.<String>getStatus(self)).isEqualTo("OUT_OF_SERVICE");

      registry.setStatus(self, "up");
      requireNonNull(self.getMetadata()).put("version", "2");
      registry.register(self);
      eventually(() -> stored().toString().contains("version"));
      assertThat(stored()).hasSize(1);
      assertThatThrownBy(() -> registry.setStatus(self, "UPP"))
          .hasMessageContaining("must be one of");

      registry.deregister(self);
      eventually(() -> stored().isEmpty());
      assertThat(registry.<String>getStatus(self)).isEqualTo("UNKNOWN");
    });
  }

  @Test
  void registersAgainAfterALostSessionAndKeepsInstancesInAnOutage() {
    serving.run(context -> {
      eventually(() -> orders(context).size() == 1);
      cluster.beginOutage();
      cluster.expire("services/orders/");
      cluster.put("services/orders/new", "{\"Addr\":\"127.0.0.1:2\"}");

      assertThat(orders(context)).extracting(ServiceInstance::getPort).containsExactly(8080);

      cluster.endOutage();
      eventually(() -> stored().size() == 2 && orders(context).size() == 2);
    });
  }

  @Test
  void knowsNoInstancesUntilTheClusterAnswers() {
    cluster.put("services/orders/a", "{\"Addr\":\"127.0.0.1:2\"}");
    cluster.beginOutage();
    runner
        .withPropertyValues("cornerstone.call-timeout=300ms")
        .run(context -> {
          assertThat(orders(context)).isEmpty();
          cluster.endOutage();
          eventually(() -> orders(context).size() == 1);
        });
  }

  @Test
  void registersNothingWithoutAPortOrWhenToldSo() {
    for (ApplicationContextRunner quiet :
        List.of(
            runner,
            serving.withPropertyValues("cornerstone.discovery.register=false"),
            serving.withPropertyValues(
                "spring.cloud.service-registry.auto-registration.enabled=false"))) {
      quiet.run(context -> assertThat(orders(context)).isEmpty());
    }
  }

  @Test
  void backsOff() {
    for (ApplicationContextRunner off :
        List.of(
            serving.withPropertyValues("cornerstone.discovery.enabled=false"),
            serving.withPropertyValues("spring.cloud.discovery.enabled=false"),
            serving.withClassLoader(new FilteredClassLoader("org.springframework.cloud")))) {
      off.run(context ->
          assertThat(context)
              .hasSingleBean(Coordinator.class)
              .doesNotHaveBean(DiscoveryClient.class)
              .doesNotHaveBean(ServiceRegistry.class));
    }
    serving
        .withPropertyValues("cornerstone.discovery.enabled=true")
        .withBean(
            "own",
            DiscoveryClient.class,
            () ->
                new ClusterDiscoveryClient(
                    new ServiceViews(
                        () -> cluster.closing(Coordinator.of(cluster.client())).sessions(),
                        "own/",
                        name -> {})))
        .withBean(
            "registry",
            ServiceRegistry.class,
            () ->
                new ClusterServiceRegistry(
                    () -> cluster.closing(Coordinator.of(cluster.client())), "own/"))
        .run(context ->
            assertThat(context)
                .hasSingleBean(DiscoveryClient.class)
                .hasSingleBean(ServiceRegistry.class)
                .doesNotHaveBean(AutoRegistration.class));
  }
}
