package io.cornerstone.recipes.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that arrive while the notes of earlier keys are being read. */
class InstanceKeysTest {
  private static final class Rig {
    final World world;
    final SimulatedProcess process;
    final InstanceKeys filter;
    final Map<Bytes, Optional<KeyValue>> changes = new TreeMap<>();
    final Set<String> instances = new TreeSet<>();
    final List<List<String>> reports = new ArrayList<>();

    Rig(World world) {
      SimulatedEtcd.only();
      this.world = world;
      SimulatedCluster cluster = world.cluster(1);
      cluster.awaitReady();
      process = world.process("caller");
      filter =
          new InstanceKeys(
              process.connect(cluster),
              Bytes.of("api/"),
              (changed, revision) -> onReport(changed),
              () -> false);
    }

    private void onReport(Map<Bytes, Optional<KeyValue>> changed) {
      changed.keySet().forEach(key -> instances.remove(key.utf8()));
      changed.values().forEach(found -> found.ifPresent(kv -> instances.add(kv.key().utf8())));
      reports.add(List.copyOf(instances));
    }

    /** The key has the revision of the empty store, at which its note can be read. */
    void add(String name) {
      Bytes key = Bytes.of(name);
      changes.put(key, Optional.of(new KeyValue(key, Bytes.of("8080"), 1, 1, 1, new LeaseId(1))));
    }

    void update() {
      filter.update(new TreeMap<>(changes), 1, Set.of());
      changes.clear();
    }

    void awaitReports(int count) {
      world.await("the instances are reported", () -> reports.size() >= count);
    }
  }

  private static void simulate(Consumer<Rig> test) {
    Simulation.run(1, world -> test.accept(new Rig(world)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keysThatArriveDuringAReadAreJudgedAtItsEnd(boolean isCutOff) {
    simulate(rig -> {
      if (isCutOff) {
        rig.world.isolate(rig.process);
      }
      for (String name : List.of("api/a-1", "api/host", "api/shard-1")) {
        rig.add(name);
        rig.update();
      }
      assertThat(rig.reports).isEmpty();

      rig.awaitReports(1);
      assertThat(rig.reports).containsExactly(List.of("api/a-1", "api/host"));
    });
  }

  @Test
  void aDeletionDoesNotWaitForARead() {
    simulate(rig -> {
      rig.add("api/a-1");
      rig.add("api/c-1");
      rig.update();
      rig.awaitReports(1);
      rig.add("api/b-1");
      rig.update();

      rig.changes.put(Bytes.of("api/c-1"), Optional.empty());
      rig.add("api/d-1");
      rig.update();

      assertThat(rig.reports).hasSize(2);
      assertThat(rig.reports.get(1)).contains("api/a-1").doesNotContain("api/c-1");
    });
  }

  /** Allocated bytes stand for work here, since the load of the machine does not change them. */
  @ParameterizedTest
  @ValueSource(ints = {200, 2_000})
  void aKeyThatArrivesDuringAReadCostsTheSameForAnySize(int size) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    simulate(rig -> {
      for (int i = 0; i < size; i++) {
        rig.add("api/a-" + i);
        if (i < 2 || i == size - 1) {
          rig.update();
        }
      }
      rig.add("api/b-1");

      long before = threads.getCurrentThreadAllocatedBytes();
      rig.update();
      long allocated = threads.getCurrentThreadAllocatedBytes() - before;

      assertThat(allocated).isBetween(100L, 4_000L);
      rig.awaitReports(2);
      assertThat(rig.reports.get(1)).hasSize(size + 1);
    });
  }
}
