package io.cornerstone.recipes.recovery;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.nio.file.Path;

/** Runs the contract against a real etcd, if one is installed. */
class RealEtcdAccessRecoveryIT extends AccessRecoveryContract {
  @Override
  TestClusterConfig withJwt(TestClusterConfig config, Path key) {
    return with(config, "--auth-token=jwt,sign-method=HS256,priv-key=" + key);
  }

  @Override
  TestClusterConfig withShortTokens(TestClusterConfig config) {
    return with(config, "--auth-token-ttl=1");
  }

  private static TestClusterConfig with(TestClusterConfig config, String flag) {
    assumeTrue(RealEtcd.isAvailable(), "no etcd");
    return config.withBackend(Backend.parse("etcd")).withFlags(flag);
  }
}
