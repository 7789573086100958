package io.cornerstone.it.stm;

import io.cornerstone.it.view.LiveTarget;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the transaction tests against a real etcd, if one is installed. */
class RealEtcdStmIT extends StmContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.etcd();

  @Override
  protected LiveTarget target() {
    return TARGET;
  }
}
