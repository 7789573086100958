package io.cornerstone.spring.config;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest(
    classes = ImportIT.Application.class,
    properties = {
      "spring.config.import=cornerstone:config/shop/",
      "spring.main.web-application-type=none",
      "spring.cloud.inetutils.ignored-interfaces=.*"
    })
@AutoConfigureTestCluster(keys = "config/shop/shop.limit=7")
class ImportInTestsIT {
  @Test
  void importsAndFollowsTheKeysOfTheTestCluster(
      @Autowired Client client, @Autowired ImportIT.Shop shop) {
    assertThat(shop.getLimit()).isEqualTo(7);

    client.kv().put("config/shop/shop.limit", "8").join();

    eventually(() -> shop.getLimit() == 8);
  }
}
