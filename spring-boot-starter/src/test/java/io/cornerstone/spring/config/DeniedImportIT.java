package io.cornerstone.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.spring.internal.SetupException;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;

/** Imports of a user who may use only {@code config/shop/}. */
class DeniedImportIT {
  private static final KeyRange OWN = KeyRange.prefix("config/shop/");

  private static TestCluster cluster;
  private static Client client;

  private final ConfigurableEnvironment environment = new StandardEnvironment();

  @BeforeAll
  static void start() {
    cluster = TestCluster.start(TestClusterConfig.DEFAULT.withMembers(1).withAccessControl());
    client = cluster.newClient("shop", Permission.readWrite(OWN));
    client.kv().put("config/shop/limit", "7").join();
  }

  @AfterAll
  static void stop() {
    client.close();
    cluster.close();
  }

  private void mark(String path, boolean isOptional) {
    environment
        .getPropertySources()
        .addLast(new ImportResolver.Mark(new ImportResolver.Resource(path, isOptional)));
  }

  @Test
  void doesWithoutTheDefaultProfileAndOptionalLocations() {
    mark("config/shop/", false);
    mark("config/shared/", true);
    Imports imports = new Imports(environment, Decryption.NONE);

    imports.load(client);

    assertThat(environment.getProperty("limit")).isEqualTo("7");
    assertThat(imports.ranges()).containsExactly(OWN);
  }

  @Test
  void doesNotStartWithoutTheKeysOfAnActiveProfile() {
    mark("config/shop/", false);
    environment.setActiveProfiles("prod");

    assertThatThrownBy(() -> new Imports(environment, Decryption.NONE).load(client))
        .isInstanceOf(SetupException.class)
        .hasMessageContaining("config/shop,prod/");
  }
}
