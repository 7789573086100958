package io.cornerstone.it.cache;

import io.cornerstone.it.view.LiveTarget;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the cache tests against a real etcd, if one is installed. */
class RealEtcdCacheIT extends CacheContract {
  @RegisterExtension static final LiveTarget TARGET = LiveTarget.etcd();

  @Override
  protected LiveTarget target() {
    return TARGET;
  }
}
