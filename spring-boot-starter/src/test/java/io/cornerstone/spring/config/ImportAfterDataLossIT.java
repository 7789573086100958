package io.cornerstone.spring.config;

import static io.cornerstone.spring.AdapterCluster.eventually;

import io.cornerstone.client.Client;
import io.cornerstone.spring.config.ChangesIT.Application;
import io.cornerstone.spring.config.ChangesIT.Limits;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

@WithCluster(isolation = Isolation.CLUSTER)
class ImportAfterDataLossIT {
  private static final String KEY = "config/webShop/max";

  @Test
  void rebindsAfterTheNewClusterHasPassedTheOldRevision(TestCluster cluster, Client client) {
    client.kv().put(KEY, "6").join();
    try (FaultProxy proxy = FaultProxy.before(cluster.endpoints().get(0));
        ConfigurableApplicationContext context = start(proxy.endpoint())) {
      Limits shop = context.getBean("shop", Limits.class);
      // The first changes can be found by the reads of the start, and the last by the watch alone.
      for (int max : new int[] {1, 2, 3}) {
        client.kv().put(KEY, Integer.toString(max)).join();
        eventually(() -> shop.getMax() == max);
      }

      proxy.refuse();
      proxy.cut();
      cluster.faults().wipeAll();
      cluster.awaitReady();
      try (Client later = cluster.newClient()) {
        later.kv().put(KEY, "8").join();
        for (int i = 0; i < 30; i++) {
          later.kv().put("elsewhere", "x").join();
        }
      }
      proxy.heal();

      eventually(() -> shop.getMax() == 8);
    }
  }

  private static ConfigurableApplicationContext start(String endpoint) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .logStartupInfo(false)
        .registerShutdownHook(false)
        .properties(
            "spring.main.banner-mode=off",
            "spring.cloud.inetutils.ignored-interfaces=.*",
            "cornerstone.endpoints=" + endpoint)
        .run("--spring.config.import=cornerstone:config/");
  }
}
