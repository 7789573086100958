package com.example.bank;

import io.cornerstone.spring.test.ApplicationInstances;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import org.junit.jupiter.api.Test;

@WithCluster
class FailOverTest {
  @Test
  void theOtherInstanceTakesOver(TestCluster cluster) {
    try (var anna = ApplicationInstances.start(cluster, Bank.class)) {
      Rates first = anna.getBean(Rates.class);
      cluster.await("the first instance to lead", first::isFetching);
      try (var bert = ApplicationInstances.start(cluster, Bank.class)) {
        Rates second = bert.getBean(Rates.class);
        cluster.awaitCandidates("leaders/rates", 2);

        cluster.faults().expire("leaders/rates");

        cluster.await("the fail-over", () -> second.isFetching() && !first.isFetching());
      }
    }
  }
}
