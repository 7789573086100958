package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Shows two clients that share a watch through a proxy, which confines them to a namespace. */
@WithCluster(isolation = Isolation.CLUSTER)
@Timeout(120)
class ProxyInATest {
  @Test
  void clientsShareAProxy(TestCluster cluster, Client direct) throws Exception {
    ProxyConfig config =
        ProxyConfig.DEFAULT.withEndpoints(cluster.endpoints()).withNamespace("shop/");
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    try (GrpcProxy proxy = GrpcProxy.start(config);
        Client anna = Client.connect(proxy.endpoint());
        Client bert = Client.connect(proxy.endpoint())) {
      anna.watch()
          .prefix("prices/")
          .listen(event -> seen.add("anna: " + event.key().utf8()))
          .created()
          .get();
      bert.watch()
          .prefix("prices/tea")
          .listen(event -> seen.add("bert: " + event.key().utf8()))
          .created()
          .get();

      direct.kv().put("shop/prices/tea", "3").get(); // The member sends this event once.

      assertThat(List.of(seen.take(), seen.take()))
          .containsExactlyInAnyOrder("anna: prices/tea", "bert: prices/tea");
    }
  }
}
