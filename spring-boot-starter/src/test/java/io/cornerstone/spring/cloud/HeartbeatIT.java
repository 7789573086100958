package io.cornerstone.spring.cloud;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.AdapterCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.event.HeartbeatMonitor;
import org.springframework.context.ApplicationListener;

/** The step {@code applications} of tools/spring/test has a real gateway. */
class HeartbeatIT {
  private static final String INSTANCE = "{\"Addr\":\"127.0.0.1:1\"}";

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final ApplicationContextRunner plain =
      cluster.runner(CornerstoneDiscoveryAutoConfiguration.class).withBean(Routes.class);
  private final ApplicationContextRunner watching =
      plain.withPropertyValues("cornerstone.discovery.watch-services=true");

  /** Finds the services that have instances after each heartbeat, as a gateway does. */
  static class Routes implements ApplicationListener<HeartbeatEvent> {
    final List<List<String>> history = new CopyOnWriteArrayList<>();
    private final HeartbeatMonitor monitor = new HeartbeatMonitor();
    private final DiscoveryClient discovery;

    Routes(DiscoveryClient discovery) {
      this.discovery = discovery;
    }

    @Override
    public void onApplicationEvent(HeartbeatEvent event) {
      if (monitor.update(event.getValue())) {
        history.add(
            discovery.getServices().stream()
                .filter(name -> !discovery.getInstances(name).isEmpty())
                .toList());
      }
    }

    void await(String... services) {
      eventually(() -> !history.isEmpty() && history.getLast().equals(List.of(services)));
    }
  }

  @Test
  void announcesOnlyChangesOfTheSetOfServices() {
    watching.run(context -> {
      Routes routes = context.getBean(Routes.class);
      routes.await();
      cluster.put("services/orders/a", INSTANCE);
      routes.await("orders");

      cluster.put("services/orders/b", INSTANCE);
      cluster.client().kv().delete("services/orders/a").join();
      cluster.put("services/stock/a", INSTANCE);
      routes.await("orders", "stock");
      assertThat(routes.history).hasSize(3);

      cluster.client().kv().delete("services/orders/b").join();
      routes.await("stock");
      cluster.beginOutage();
      assertThat(context.getBean(DiscoveryClient.class).getServices()).containsExactly("stock");
      cluster.put("services/orders/c", INSTANCE);
      cluster.endOutage();
      routes.await("orders", "stock");
    });
  }

  @Test
  void announcesAServiceAgainIfItsLookupHasFoundNoInstance() {
    cluster.put("services/orders/a", "no address");
    watching.run(context -> {
      Routes routes = context.getBean(Routes.class);
      routes.await();

      cluster.put("services/orders/b", INSTANCE);

      routes.await("orders");
    });
  }

  @Test
  void anApplicationWithoutAGatewayDoesNotEvenConnect() {
    plain.run(context ->
        assertThat(context.getBeanFactory().getSingletonNames())
            .doesNotContain("cornerstoneClient"));
  }
}
