package io.cornerstone.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The code of {@code docs/reference/simulation.md}. */
@SuppressWarnings("UnusedVariable")
abstract class SimulationPage extends Surroundings {
  @Test
  void everyInvoiceHasANumberOfItsOwn() {
    Simulation.run(world -> {
      SimulatedCluster cluster = world.cluster(3);
      List<Long> numbers = new ArrayList<>();
      for (String name : List.of("anna", "bert")) {
        world.process(name, process -> new Invoices(process.connect(cluster)).start(numbers::add));
      }
      world.randomFaults();
      world.advance(Duration.ofMinutes(2)); // A fraction of a second.
      assertThat(numbers).doesNotHaveDuplicates();
    });
  }
}
