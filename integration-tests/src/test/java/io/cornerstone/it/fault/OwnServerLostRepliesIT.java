package io.cornerstone.it.fault;

import io.cornerstone.it.view.LiveTarget;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the tests for lost replies against three Cornerstone members. */
class OwnServerLostRepliesIT extends LostRepliesContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.ours(3);

  @Override
  LiveTarget target() {
    return TARGET;
  }
}
