package io.cornerstone.recipes.restore;

import io.cornerstone.testkit.cluster.Backend;

/** The scenarios on our server. */
class RestoreIT extends RestoreContract {
  @Override
  Backend backend() {
    return new Backend.InJvm();
  }
}
