package io.cornerstone.recipes.recovery;

import io.cornerstone.testkit.cluster.Backend;

/** Runs the contract against Cornerstone. */
class ConnectionIT extends ConnectionContract {
  @Override
  Backend backend() {
    return Backend.parse("jvm");
  }
}
