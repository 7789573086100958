package io.cornerstone.manual;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.election.Election;
import java.util.List;

/** The code of {@code docs/guide/from-curator.md}. */
@SuppressWarnings("UnusedVariable")
abstract class FromCuratorPage extends Surroundings {
  void connect() throws Exception {
    Coordinator coordinator = Coordinator.connect("http://127.0.0.1:2379").closeOnShutdown();
  }

  void participants() {
    List<String> participants =
        new Election(coordinator.client(), "leaders/scheduler")
            .candidates().join().stream().map(candidate -> candidate.value().utf8()).toList();
  }
}
