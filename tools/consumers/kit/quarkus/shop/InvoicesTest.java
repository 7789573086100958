package shop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cornerstone.recipes.Coordinator;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

/** Shares the application, and so its client, with {@link OrdersTest}. */
@QuarkusTest
@QuarkusTestResource(ClusterResource.class)
class InvoicesTest {
  @Inject Coordinator coordinator;

  @Test
  void takesALock() throws Exception {
    assertTrue(Stock.count(coordinator) > 0);
  }
}
