package io.cornerstone.it.fault;

import io.cornerstone.it.view.LiveTarget;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the fault tests against Cornerstone. */
class OwnServerFaultIT extends ClientFaultContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.ours(1);

  @Override
  String endpoint() {
    return TARGET.endpoints().get(0);
  }
}
