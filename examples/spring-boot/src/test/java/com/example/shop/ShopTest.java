package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.cornerstone.client.Client;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@AutoConfigureTestCluster(keys = "config/shop/shop.greeting=welcome")
class ShopTest {
  @Autowired Client client; // Sees the keys of the application.
  @Autowired Greetings greetings;

  @Test
  void followsItsConfiguration() {
    assertThat(greetings.greeting()).startsWith("welcome");
    client.kv().put("config/shop/shop.greeting", "ahoy").join();
    await().atMost(Duration.ofSeconds(30)).until(() -> greetings.greeting().startsWith("ahoy"));
  }
}
