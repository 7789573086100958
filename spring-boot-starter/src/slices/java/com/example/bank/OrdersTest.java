package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.web.servlet.MockMvc;

@WebMvcTest(Orders.class)
@AutoConfigureTestCluster
class OrdersTest {
  @Test
  void queuesTheOrder(@Autowired MockMvc mvc, @Autowired Coordinator coordinator) throws Exception {
    mvc.perform(post("/orders/17")).andExpect(status().isOk());

    assertThat(coordinator.queue("orders", Codec.UTF8).async().counts().join().waiting()).isOne();
  }
}
