package demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.junit.WithCluster;
import org.junit.jupiter.api.Test;

@WithCluster
class ReportTest {
  @Test
  void isWrittenUnderTheLock(Client client) throws Exception {
    try (Coordinator first = Coordinator.of(client);
        Coordinator second = Coordinator.of(client)) {
      Report.write(first, second);
    }

    assertEquals(
        "exclusive", client.kv().get("last-report").join().first().orElseThrow().value().utf8());
  }
}
