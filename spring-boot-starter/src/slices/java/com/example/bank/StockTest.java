package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.context.annotation.Import;

/** A slice without a web layer or JPA, in which only the annotation brings a JSON mapper. */
@JdbcTest(properties = "spring.jackson.property-naming-strategy=SNAKE_CASE")
@AutoConfigureTestCluster
@Import(Stock.class)
class StockTest {
  @Test
  void locks(@Autowired Stock stock, @Autowired Client client) throws Exception {
    stock.count();
    assertThat(client.kv().get("stock/apples").join().kvs()).hasSize(1);
  }

  @Test
  void hasTheCodecsOfTheApplication(@Autowired JsonCodecs codecs) {
    assertThat(codecs.of(Orders.Order.class).encode(new Orders.Order(17)).utf8())
        .isEqualTo("{\"order_number\":17}");
  }
}
