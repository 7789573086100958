package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.testkit.host.Ports;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;

/** Unknown properties that do not end the start. */
@ExtendWith(OutputCaptureExtension.class)
class MisspelledPropertiesIT {
  private static final String WARNING = "the starter ignores the unknown property ";

  private final ApplicationContextRunner ownClient =
      Contexts.bare().withUserConfiguration(OwnClient.class);

  static class OwnClient {
    @Bean
    Client client() {
      return Client.connect(
          ClientConfig.DEFAULT.withEndpoints(List.of("127.0.0.1:" + Ports.free())));
    }
  }

  @ConfigurationProperties("cornerstone")
  record OwnSettings(String endpoint, List<String> tokens) {}

  @EnableConfigurationProperties(OwnSettings.class)
  static class WithOwnSettings {}

  private static List<String> warnings(
      ApplicationContextRunner runner, CapturedOutput log, String... settings) {
    runner
        .withPropertyValues(
            Stream.of(settings).map(setting -> "cornerstone." + setting).toArray(String[]::new))
        .run(context -> assertThat(context).hasNotFailed());
    return log.getAll()
        .lines()
        .filter(line -> line.contains(WARNING))
        .map(line -> line.substring(line.indexOf(WARNING) + WARNING.length()))
        .map(line -> line.replace("cornerstone.", ""))
        .toList();
  }

  @Test
  void namesTheNearestPropertyOfEachAdapter(CapturedOutput log) {
    assertThat(
            warnings(
                Contexts.withoutCluster(),
                log,
                "shedlock.prefx=jobs/",
                "shedlock.enable=false",
                "config.refersh=false",
                "discovery.serviceNmae=shop",
                "discovery.prot=80",
                "integration.lock.prefix=a/",
                "integration.leader.role[0]=a",
                "integration.leader.role[1]=b"))
        .containsExactlyInAnyOrder(
            "shedlock.prefx; did you mean shedlock.prefix?",
            "shedlock.enable; did you mean shedlock.enabled?",
            "config.refersh; did you mean config.refresh?",
            "discovery.servicenmae; did you mean discovery.service-name?",
            "discovery.prot; did you mean discovery.port?",
            "integration.lock; did you mean integration.locks.*?",
            "integration.leader.role; did you mean integration.leader.roles?");
  }

  @Test
  void namesTheNearestPropertyBesideTheApplicationsClient(CapturedOutput log) {
    assertThat(
            warnings(
                ownClient,
                log,
                "sesion-tll=5s",
                "embedded.secert=hush",
                "embedded.jion=a:1",
                "shedlok.prefix=jobs/",
                "shedlock.prefx=jobs/"))
        .containsExactlyInAnyOrder(
            "sesion-tll; did you mean session-ttl?",
            "embedded.secert; did you mean embedded.secret?",
            "embedded.jion; did you mean embedded.join?",
            "shedlok; did you mean shedlock.*?",
            "shedlock.prefx; did you mean shedlock.prefix?");
    assertThat(log.getAll()).doesNotContain("hush");
  }

  @Test
  void leavesNamesAloneThatMayConfigureTheApplicationsClient(CapturedOutput log) {
    assertThat(
            warnings(
                ownClient,
                log,
                "endpoint=a:1",
                "keys-prefix=shop/",
                "usernames=anna",
                "passwd=hush",
                "pasword=hush",
                "password-files=a",
                "tokens[0]=a",
                "token-files=a",
                "call-timeouts=5s",
                "connect-timeout-s=5",
                "members-sync-interval=5s",
                "await-clusters=5s",
                "ssl.bundles=a",
                "sssl.bundle=a",
                "close-timeouts=5s"))
        .containsExactly("close-timeouts; did you mean close-timeout?");
  }

  @Test
  void refusesSuchANameBesideTheStartersClient() {
    Contexts.withoutCluster()
        .withPropertyValues("cornerstone.endpoint=a:1")
        .run(
            context ->
                assertThat(Contexts.analysisOf(context))
                    .contains("cornerstone.endpoint is unknown"));
  }

  @Test
  void acceptsEverySpellingThatBootBinds(CapturedOutput log) {
    assertThat(
            warnings(
                ownClient,
                log,
                "sessionTtl=5s",
                "close_timeout=5s",
                "shedlock.PREFIX=jobs/",
                "discovery.service_name=shop",
                "discovery.metadata.prot=1",
                "discovery.metadata[a.b]=1",
                "integration.leader.roles[0]=a"))
        .isEmpty();
  }

  @Test
  void leavesTheApplicationsOwnNamesAlone(CapturedOutput log) {
    assertThat(
            warnings(
                ownClient
                    .withUserConfiguration(WithOwnSettings.class)
                    .withSystemProperties("cornerstone.enable=true"),
                log,
                "endpoint=a:1",
                "tokens[0]=a",
                "url=a:1",
                "lock-timeout=5s",
                "shedlock.at-most=5m",
                "[0]=a"))
        .isEmpty();
  }
}
