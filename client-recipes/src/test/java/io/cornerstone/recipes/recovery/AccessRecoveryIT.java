package io.cornerstone.recipes.recovery;

import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.JwtConfig;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.nio.file.Path;
import java.time.Duration;

/** Runs the contract against Cornerstone. */
class AccessRecoveryIT extends AccessRecoveryContract {
  private static final AccessConfig QUICK = AccessConfig.DEFAULT.withBcryptCost(4);

  @Override
  TestClusterConfig withJwt(TestClusterConfig config, Path key) {
    return with(config, QUICK.withJwt(JwtConfig.of("HS256").withPrivateKey(key)));
  }

  @Override
  TestClusterConfig withShortTokens(TestClusterConfig config) {
    return with(config, QUICK.withSimpleTokens(Duration.ofSeconds(1)));
  }

  private static TestClusterConfig with(TestClusterConfig config, AccessConfig access) {
    return config.withBackend(Backend.parse("jvm")).withServer(server -> server.withAccess(access));
  }
}
