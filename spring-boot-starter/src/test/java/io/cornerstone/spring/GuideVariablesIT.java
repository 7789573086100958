package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.spring.internal.CornerstoneProperties;
import io.cornerstone.testkit.host.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "[::1]"})
  void theVariablesForKubernetesStartAnInstance(String host, @TempDir Path data)
      throws IOException {
    assumeTrue(
        NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null, "no " + host);
    String address = host + ":" + Ports.free();
    String guide =
        Files.readString(GUIDE)
            .replace("shop-peers:2380", address)
            .replace("/var/lib/cornerstone", data.toString())
            .replace("$(NAMESPACE)", "test");
    Map<String, Object> variables = new HashMap<>();
    VARIABLE
        .matcher(guide)
        .results()
        .forEach(
            each -> variables.put(each.group(1), each.group(2) == null ? SECRET : each.group(2)));
    assertThat(variables).containsEntry("CORNERSTONE_EMBEDDED_JOIN", address);
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

    Contexts.bare()
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .replace(name, new SystemEnvironmentPropertySource(name, variables)))
        .withPropertyValues("cornerstone.embedded.voters=1", "cornerstone.call-timeout=60s")
        .run(context -> {
          Client client = context.getBean(Client.class);
          client.kv().put("color", "blue").join();
          CornerstoneProperties.Embedded settings =
              context.getBean(CornerstoneProperties.class).embedded();
          assertThat(settings.clusterName()).isEqualTo("shop.test");
          assertThat(settings.dataDir()).isEqualTo(data.toString());
          assertThat(Arrays.asList(settings.secret(), settings.host(), settings.zone()))
              .containsOnly(SECRET);
          assertThat(settings.acceptedSecret()).isEqualTo(SECRET);
          assertThat(client.cluster().memberList().join().members().get(0).peerUrls())
              .containsExactly("https://" + address);
        });
  }
}
