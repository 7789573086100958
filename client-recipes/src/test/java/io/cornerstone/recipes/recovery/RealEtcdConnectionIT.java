package io.cornerstone.recipes.recovery;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;

/** Runs the contract against a real etcd, if one is installed. */
class RealEtcdConnectionIT extends ConnectionContract {
  @Override
  Backend backend() {
    assumeTrue(RealEtcd.isAvailable(), "no etcd");
    return Backend.parse("etcd");
  }
}
