package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Properties that look like a protection, but have no effect. The application still starts. */
@ExtendWith(OutputCaptureExtension.class)
class IgnoredPropertiesIT {
  private static final String BELOW = "the starter ignores the property cornerstone.";
  private static final String WITHOUT_JOIN = "accepted-secret has no effect";
  private static final String NEXT_SECRET = "embedded.accepted-secret=hush-0123456789-0123456789";

  @ConfigurationProperties("cornerstone.password")
  record Vault(String path) {}

  @EnableConfigurationProperties(Vault.class)
  static class WithVault {}

  private static void start(ApplicationContextRunner runner, String... settings) {
    runner
        .withPropertyValues(
            Stream.of(settings).map(setting -> "cornerstone." + setting).toArray(String[]::new))
        .run(context -> assertThat(context).hasNotFailed());
  }

  private static List<String> ignored(CapturedOutput log) {
    return log.getAll()
        .lines()
        .filter(line -> line.contains(BELOW))
        .map(
            line -> line.replaceAll(".*" + BELOW + "(.*), because cornerstone.(\\S*).*", "$1 < $2"))
        .toList();
  }

  @Test
  void warnsOfEachNameBelowASetting(CapturedOutput log) {
    start(
        Contexts.embedded(),
        "embedded.data-dir.path=hush",
        "ssl.bundle.pem.etcd.truststore.certificate=hush",
        "password.file=hush${cornerstone.password.file}", // A circular placeholder.
        "token[0]=hush",
        "sessionTtl.seconds=5",
        "background.enabled.jobs=false",
        "integration.locks.prefix.value=a/");

    assertThat(ignored(log))
        .containsExactlyInAnyOrder(
            "embedded.data-dir.path < embedded.data-dir",
            "ssl.bundle.pem.etcd.truststore.certificate < ssl.bundle",
            "password.file < password",
            "token[0] < token",
            "sessionttl.seconds < session-ttl",
            "background.enabled.jobs < background.enabled",
            "integration.locks.prefix.value < integration.locks.prefix");
    assertThat(log.getAll()).doesNotContain("hush");
  }

  @Test
  void isQuietForListsMapsEmptyValuesAndAMemberThatIsOff(CapturedOutput log) {
    start(
        Contexts.bare().withSystemProperties("cornerstone.token.of-the-system=a"),
        "endpoints[0]=127.0.0.1:" + Ports.free(),
        "discovery.metadata.zone.name=east",
        "integration.leader.roles[0]=a",
        "password.file=",
        "token.file=${NOT_SET_ANYWHERE:}",
        "embedded.enabled=false",
        "embedded.secret.file=hush",
        NEXT_SECRET);

    assertThat(log.getAll()).doesNotContain(BELOW, WITHOUT_JOIN);
  }

  @Test
  void isQuietForNamesThatTheApplicationMayRead(CapturedOutput log) {
    start(Contexts.withoutCluster().withUserConfiguration(WithVault.class), "password.path=a");
    start(
        Contexts.bare().withUserConfiguration(MisspelledPropertiesIT.OwnClient.class),
        "token.path=a",
        "session-ttl.seconds=5");

    assertThat(ignored(log)).containsExactly("session-ttl.seconds < session-ttl");
  }

  @Test
  void warnsOfAnAcceptedSecretOnlyWithoutJoin(CapturedOutput log) {
    ApplicationContextRunner member = Contexts.embedded();
    start(member, "embedded.accepted-secret=");
    start(
        member,
        NEXT_SECRET,
        "embedded.secret=hush-9876543210-9876543210",
        "embedded.join=127.0.0.1:" + Ports.free());
    assertThat(log.getAll()).doesNotContain(WITHOUT_JOIN);

    start(member, NEXT_SECRET);
    assertThat(log.getAll()).containsOnlyOnce(WITHOUT_JOIN).doesNotContain("hush");
  }
}
