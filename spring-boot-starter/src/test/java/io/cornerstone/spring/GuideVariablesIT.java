package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.spring.internal.CornerstoneProperties;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The starter ignores an unknown variable, so only this test finds a wrong name in the guide. */
@Tag("long")
class GuideVariablesIT {
  private static final Path GUIDE =
      Path.of(System.getProperty("cornerstone.root", ".."), "docs/guide/spring-boot.md");
  private static final Pattern VARIABLE =
      Pattern.compile("\\{name: (CORNERSTONE_\\w+), (?:value: \"([^\"]*)\"|valueFrom)");
  private static final String SECRET = "only-for-this-test";

  @Test
  void theVariablesForKubernetesStartAnInstance() throws IOException {
    String address = "127.0.0.1:" + Ports.free();
    String guide =
        Files.readString(GUIDE)
            .replace("shop-peers:2380", address)
            .replace("$(POD_IP):2380", address)
            .replace("$(NAMESPACE)", "test");
    Map<String, Object> variables = new HashMap<>();
    VARIABLE
        .matcher(guide)
        .results()
        .forEach(
            each -> variables.put(each.group(1), each.group(2) == null ? SECRET : each.group(2)));
    assertThat(variables).containsEntry("CORNERSTONE_EMBEDDED_JOIN", address);
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

    Contexts.withoutCluster()
        .withInitializer(
            context ->
                context
                    .getEnvironment()
                    .getPropertySources()
                    .replace(name, new SystemEnvironmentPropertySource(name, variables)))
        .withPropertyValues("cornerstone.embedded.voters=1", "cornerstone.call-timeout=60s")
        .run(
            context -> {
              Client client = context.getBean(Client.class);
              client.kv().put("color", "blue").join();
              CornerstoneProperties.Embedded settings =
                  context.getBean(CornerstoneProperties.class).embedded();
              assertThat(settings.clusterName()).isEqualTo("shop.test");
              assertThat(settings.peerUrl()).isEqualTo("https://" + address);
              assertThat(settings.secret()).isEqualTo(SECRET);
              assertThat(client.cluster().memberList().join().members().get(0).peerUrls())
                  .containsExactly("https://" + address);
            });
  }
}
