package io.cornerstone.it.fault;

import io.cornerstone.it.view.LiveTarget;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the fault tests against a real etcd, if one is installed. */
class RealEtcdFaultIT extends ClientFaultContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.etcd();

  @Override
  String endpoint() {
    return TARGET.endpoints().get(0);
  }
}
