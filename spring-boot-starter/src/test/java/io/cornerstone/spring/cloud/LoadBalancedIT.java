package io.cornerstone.spring.cloud;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.grpc.Endpoint;
import io.cornerstone.spring.AdapterCluster;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A whole application with a web server, which calls itself through the load balancer. */
class LoadBalancedIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  @Test
  void callsFollowTheClusterDespiteTheCacheAndTheInstanceLeavesBeforeTheServerDrains() {
    Stream<String> properties =
        cluster
            .properties(
                "spring.application.name=orders",
                "spring.main.banner-mode=off",
                "spring.main.lazy-initialization=true",
                "spring.cloud.loadbalancer.cache.ttl=1h",
                "spring.cloud.inetutils.ignored-interfaces=.*",
                "server.address=127.0.0.1",
                "server.port=0")
            .stream();
    ConfigurableApplicationContext context =
        cluster.closing(
            SpringApplication.run(
                Application.class,
                properties.map(property -> "--" + property).toArray(String[]::new)));
    eventually(() -> cluster.under("services/orders/").size() == 1);

    RestClient http = context.getBean("balanced", RestClient.Builder.class).build();
    assertThat(http.get().uri("http://orders/hello").retrieve().body(String.class))
        .isEqualTo("hello");

    assertThat(context.getBeansOfType(LoadBalancerCacheManager.class)).hasSize(1);
    LoadBalancerClient balancer = context.getBean(LoadBalancerClient.class);
    assertThat(balancer.choose("stock")).isNull();
    Coordinator stock = cluster.closing(Coordinator.of(cluster.client()));
    new Service<>(cluster.client(), "services/stock", Endpoint.CODEC)
        .register(stock.sessions(), Endpoint.of("127.0.0.1:1"));
    eventually(() -> balancer.choose("stock") != null);
    stock.sessions().detach();
    cluster.expire("services/stock/");
    eventually(() -> balancer.choose("stock") == null);

    SmartLifecycle drain = context.getBean("webServerGracefulShutdown", SmartLifecycle.class);
    assertThat(context.getBean(AutoRegistration.class).getPhase()).isGreaterThan(drain.getPhase());
    context.close();
    eventually(() -> cluster.under("services/orders/").isEmpty());
  }

  @EnableAutoConfiguration
  @RestController
  static class Application {
    @Bean
    @LoadBalanced
    RestClient.Builder balanced() {
      return RestClient.builder();
    }

    @GetMapping("/hello")
    String hello() {
      return "hello";
    }
  }
}
