package io.cornerstone.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All invocations of a parameterized class share what belongs to the class. */
class ParameterizedClassIT {
  @Test
  void testsSeeTheKeysOfBeforeAll() {
    Cases.assertPass(SharedSeed.class, 4);
    Cases.assertPass(OwnSeed.class, 4);
  }

  @Test
  void aClusterWithAFixedPortStartsOnce() {
    Cases.assertPass(FixedPort.class, 2);
  }

  @Test
  void anInvocationBeginsWithRunningMembers() {
    Cases.assertPass(StopsItsMember.class, 2);
  }

  @Test
  void eachInvocationOfAnAnnotatedMethodHasItsOwnCluster() {
    Cases.assertPass(AnnotatedMethod.class, 2);
  }

  private static long count(Client client) {
    return client.kv().withTimeout(TestCluster.PATIENCE).get("seed").join().count();
  }

  private static void seed(Client client) {
    client.kv().withTimeout(TestCluster.PATIENCE).put("seed", "1").join();
  }

  @ParameterizedClass
  @ValueSource(ints = {1, 2})
  abstract static class Seeded {
    @Parameter int number;

    @BeforeAll
    static void write(Client client) {
      seed(client);
    }

    @Test
    void reads(Client client) {
      assertThat(count(client)).isOne();
    }

    @Nested
    class Inner {
      @Test
      void reads(Client client) {
        assertThat(count(client)).isOne();
      }
    }
  }

  @WithCluster(backend = "jvm")
  static class SharedSeed extends Seeded {}

  @WithCluster(backend = "jvm", isolation = Isolation.CLUSTER)
  static class OwnSeed extends Seeded {}

  /** The port is above those that the kit chooses, and below those that the system chooses. */
  @WithCluster(backend = "jvm", clientPort = 32_391)
  @ParameterizedClass
  @ValueSource(ints = {1, 2})
  static class FixedPort {
    @Parameter int number;

    @Test
    void reads(Client client) {
      assertThat(count(client)).isZero();
    }
  }

  @WithCluster(backend = "jvm")
  @ParameterizedClass
  @ValueSource(ints = {1, 2})
  static class StopsItsMember {
    @Parameter int number;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    static void findsItRunning(TestCluster cluster) {
      assertThat(cluster.member(0).isRunning()).isTrue();
    }

    @Test
    void stops(TestCluster cluster) {
      cluster.member(0).kill();
    }
  }

  static class AnnotatedMethod {
    @WithCluster(backend = "jvm", isolation = Isolation.CLUSTER)
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void findsNoKey(int unused, Client client) {
      assertThat(count(client)).isZero();
      seed(client);
    }
  }
}
