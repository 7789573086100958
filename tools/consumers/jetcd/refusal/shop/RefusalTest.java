package shop;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cornerstone.testkit.cluster.TestCluster;
import org.junit.jupiter.api.Test;

class RefusalTest {
  @Test
  void namesTheOtherKit() {
    String message = assertThrows(RuntimeException.class, () -> TestCluster.start(1)).getMessage();

    assertTrue(message.contains(System.getProperty("shop.remedy")), message);
  }
}
