package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;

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

  @Test
  void aRowRefusesTheTokenOfAFormerHolder(
      @Autowired Coordinator coordinator, @Autowired Stock stock, @Autowired JdbcTemplate db)
      throws Exception {
    db.update("insert into stock values ('pears', 0, 0)");
    Duration wait = Duration.ofSeconds(30);
    long former = coordinator.lock("pears").call(wait, hold -> hold.fencingToken());
    coordinator.lock("pears").run(wait, hold -> stock.save("pears", 2, hold.fencingToken()));

    assertThatThrownBy(() -> stock.save("pears", 1, former)).hasMessageContaining("later leader");

    assertThat(db.queryForObject("select amount from stock where item = 'pears'", Integer.class))
        .isEqualTo(2);
  }
}
