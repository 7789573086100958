package io.cornerstone.manual;

import io.cornerstone.recipes.Coordinator;

/** The code of {@code docs/guide/from-curator.md}. */
@SuppressWarnings("UnusedVariable")
abstract class FromCuratorPage extends Surroundings {
  void connect() throws Exception {
    Coordinator coordinator = Coordinator.connect("http://127.0.0.1:2379").closeOnShutdown();
  }
}
