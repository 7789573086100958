package io.cornerstone.it.fault;

import io.cornerstone.it.view.LiveTarget;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the tests for lost replies against a real etcd, if one is installed. */
class RealEtcdLostRepliesIT extends LostRepliesContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.etcd();

  @Override
  LiveTarget target() {
    return TARGET;
  }
}
