package io.cornerstone.spring.config;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.spring.AdapterCluster;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.core.env.Environment;

/** Imports together with what else reads the environment before the beans exist. */
class EarlyImportIT {
  private static final String KEY = "a key of this test";

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private SpringApplicationBuilder application(Class<?>... first) {
    return new SpringApplicationBuilder(first)
        .sources(CornerstoneAutoConfiguration.class, CornerstoneConfigAutoConfiguration.class)
        .web(WebApplicationType.NONE)
        .logStartupInfo(false)
        .registerShutdownHook(false)
        .properties("spring.main.banner-mode=off", "spring.config.import=cornerstone:config/shop/")
        .properties(cluster.properties().toArray(String[]::new));
  }

  private static String encrypted(String text) {
    return "{cipher}" + new EncryptorFactory().create(KEY).encrypt(text);
  }

  @Test
  void decryptsAtTheStartAndAfterAChange() {
    cluster.put("config/shop/password", encrypted("first"));
    cluster.put("config/db.yaml", "hosts: [plain, '" + encrypted("hidden") + "']");
    Environment environment =
        cluster
            .closing(
                application(RefreshAutoConfiguration.class)
                    .run(
                        "--encrypt.key=" + KEY,
                        "--spring.config.import=cornerstone:config/shop/,cornerstone:config/db.yaml"))
            .getEnvironment();
    assertThat(Stream.of("password", "hosts[0]", "hosts[1]").map(environment::getProperty))
        .containsExactly("first", "plain", "hidden");

    cluster.put("config/shop/password", "{cipher}damaged");
    cluster.put("config/shop/marker", "after it");
    eventually(() -> environment.containsProperty("marker"));
    assertThat(environment.getProperty("password")).isEqualTo("first");

    cluster.put("config/shop/password", encrypted("second"));
    eventually(() -> "second".equals(environment.getProperty("password")));
  }

  @Test
  void aValueThatCannotBeDecryptedEndsTheStartUnlessErrorsAreAllowed() {
    cluster.put("config/shop/password", encrypted("first"));

    assertThatThrownBy(() -> application().run())
        .hasMessage("The imported property password cannot be decrypted.");
    try (var context = application().run("--encrypt.key=other", "--encrypt.fail-on-error=false")) {
      assertThat(context.getEnvironment().getProperty("password")).isEmpty();
    }
  }
}
