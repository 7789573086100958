package io.cornerstone.it.stm;

import io.cornerstone.it.view.LiveTarget;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the transaction tests against three Cornerstone members. */
class StmIT extends StmContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.ours(3);

  @Override
  protected LiveTarget target() {
    return TARGET;
  }
}
