package io.cornerstone.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.util.HashMap;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Nested types inherit nested types, often themselves. */
class NestedTypesIT {
  @WithCluster
  static class CyclesCase {
    enum Color {
      RED {},
      GREEN
    }

    sealed interface Shape {
      record Dot() implements Shape {}

      record Line(int length) implements Shape {}
    }

    static class Worker extends Thread {}

    static class Table extends HashMap<String, String> {
      private static final long serialVersionUID = 1;
    }

    abstract static class Tree {
      static class Leaf extends Tree {}

      @SuppressWarnings("ClassCanBeStatic") // JUnit reports such a class as a cycle.
      class Branch extends Tree {}
    }

    @Test
    void sharesTheCluster(TestNamespace keys, Client client) {
      client.kv().put("a", "b").join();
      assertThat(keys.newClient().kv().get("a").join().count()).isEqualTo(1);
    }
  }

  abstract static class Outages {
    enum Kind {
      CRASH
    }

    @Nested
    class Inherited {
      @Nested
      class Deeper {
        @Test
        void hasItsOwnCluster(TestCluster cluster) {
          assertThat(cluster.members()).hasSize(1);
        }
      }
    }
  }

  @WithCluster
  static class InheritingCase extends Outages {}

  @Test
  void typesThatInheritThemselvesAreNoObstacle() {
    Cases.assertPass(CyclesCase.class, 1);
  }

  @Test
  void aClusterParameterIsFoundInInheritedNestedTests() {
    Cases.assertPass(InheritingCase.class, 1);
  }
}
