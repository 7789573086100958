package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mockingDetails;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** A mock answers only public methods, so the starter must start a listener through those. */
@SpringBootTest(classes = MockedCoordinatorTest.Shop.class)
@AutoConfigureTestCluster
class MockedCoordinatorTest {
  @EnableAutoConfiguration
  static class Shop {
    @QueueListener("orders")
    public void order(String order) {}
  }

  @MockitoBean(answers = Answers.RETURNS_DEEP_STUBS)
  Coordinator coordinator;

  @Test
  void aListenerStartsOnTheMock() {
    assertThat(mockingDetails(coordinator).getInvocations())
        .extracting(call -> call.getMethod().getName())
        .contains("queue");
  }
}
