package io.cornerstone.it.view;

import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the namespace tests against a real etcd, if one is installed. */
class RealEtcdNamespaceIT extends NamespaceContract {
  @RegisterExtension static final LiveTarget SHARED = LiveTarget.etcd();
  @RegisterExtension static final LiveTarget ALONE = LiveTarget.etcd();

  @Override
  protected LiveTarget shared() {
    return SHARED;
  }

  @Override
  protected LiveTarget alone() {
    return ALONE;
  }
}
