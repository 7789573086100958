package io.cornerstone.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

@WithCluster
class SharedClusterIT {
  private static final Set<List<String>> CLUSTERS = new HashSet<>();

  @BeforeEach
  void writesBeforeTheTest(Client client) {
    client.kv().put("before", "the test").join();
  }

  @RepeatedTest(3)
  void eachTestHasItsOwnKeysOnOneCluster(Client client, TestNamespace keys) {
    CLUSTERS.add(keys.endpoints());
    assertThat(CLUSTERS).hasSize(1);
    assertThat(client.kv().get(KeyRange.all()).join().kvs())
        .singleElement()
        .satisfies(kv -> assertThat(kv.key().utf8()).isEqualTo("before"));

    client.kv().put("left", "behind").join();

    try (Client other = keys.newClient();
        Client whole = Client.connect(keys.endpoints().get(0))) {
      assertThat(other.kv().get("left").join().count()).isEqualTo(1);
      assertThat(whole.kv().get(keys.prefix() + "left").join().count()).isEqualTo(1);
    }
  }

  @Nested
  class WithPreparedKeys {
    @BeforeAll
    static void prepare(Client client) {
      client.kv().put("prepared", "yes").join();
    }

    @Test
    void theTestsOfAClassShareTheKeysOfBeforeAll(Client client) {
      assertThat(client.kv().get("prepared").join().count()).isEqualTo(1);
    }
  }
}
