package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.testkit.host.Ports;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Names that Boot ignores: which of them end the start, and which do not. */
class MisspelledPropertiesIT {
  private final ApplicationContextRunner ours = Contexts.withoutCluster();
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

  @ConfigurationProperties(prefix = "cornerstone.password")
  record Vault(String path) {}

  @EnableConfigurationProperties({OwnSettings.class, Vault.class})
  static class WithOwnSettings {}

  record EarlyUser(Client client) {}

  private static ApplicationContextRunner withSettings(
      ApplicationContextRunner runner, String... settings) {
    return runner.withPropertyValues(
        Stream.of(settings).map(setting -> "cornerstone." + setting).toArray(String[]::new));
  }

  private static ApplicationContextRunner withVariables(
      ApplicationContextRunner runner, String... assignments) {
    Map<String, Object> variables = new HashMap<>();
    for (String assignment : assignments) {
      String[] parts = assignment.split("=", 2);
      variables.put(parts[0], parts[1]);
    }
    var source = new SystemEnvironmentPropertySource("pod-systemEnvironment", variables);
    return runner.withInitializer(
        context -> context.getEnvironment().getPropertySources().addLast(source));
  }

  private static void assertStarts(ApplicationContextRunner runner) {
    runner.run(context -> assertThat(context).hasNotFailed());
  }

  private static void assertRefused(ApplicationContextRunner runner, String... texts) {
    runner.run(
        context -> assertThat(Contexts.analysisOf(context)).contains(texts).doesNotContain("hush"));
  }

  @ParameterizedTest
  @CsvSource({
    "CORNERSTONE_KEY_PREFX, Rename it to CORNERSTONE_KEY_PREFIX",
    "CORNERSTON_KEY_PREFIX, Rename it to CORNERSTONE_KEY_PREFIX",
    "CORNERSTONE_ENDPOINT, Rename it to CORNERSTONE_ENDPOINTS",
    "CORNERSTONE_ENDPOINT_0, Rename it to CORNERSTONE_ENDPOINTS",
    "CORNERSTONE_SSLBUNDLE, Rename it to CORNERSTONE_SSL_BUNDLE",
    "CORNERSTONE_PASSWORD_FIEL, Rename it to CORNERSTONE_PASSWORD_FILE",
    "CORNERSTONE_EMBEDDED_JOIN_ONYL, Rename it to CORNERSTONE_EMBEDDED_JOIN_ONLY",
    "CORNERSTONE_SHEDLOCK_PREFX, Rename it to CORNERSTONE_SHEDLOCK_PREFIX",
    "CORNERSTONE_SSL_BUNDLE_NAME, Set CORNERSTONE_SSL_BUNDLE itself",
    "CORNERSTONE_PASSWORD_FILE_PATH, Set CORNERSTONE_PASSWORD_FILE itself"
  })
  void refusesAVariable(String variable, String remedy) {
    assertRefused(withVariables(ours, variable + "=hush"), "The variable " + variable, remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "cornerstone.key-prefx, Rename it to cornerstone.key-prefix",
    "cornerstone.key.prefix, Rename it to cornerstone.key-prefix",
    "cornerstone.ssl.bundle.name, Set cornerstone.ssl.bundle itself"
  })
  void refusesASystemProperty(String name, String remedy) {
    assertRefused(ours.withSystemProperties(name + "=hush"), "The property " + name, remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "cornerstnoe.key-prefix, Rename it to cornerstone.key-prefix",
    "cornerstone.password.file, Rename it to cornerstone.password-file",
    "cornerstone.discovery.prot, Rename it to cornerstone.discovery.port",
    "cornerstone.integration.lock.prefix, Rename it to cornerstone.integration.locks.prefix",
    "cornerstone.integration.leader.role[0], Rename it to cornerstone.integration.leader.roles",
    "cornerstone.ssl.bundle.pem.etcd.certificate, Set cornerstone.ssl.bundle itself",
    "cornerstone.token[0], Set cornerstone.token itself",
    "cornerstone.sessionTtl.seconds, Set cornerstone.session-ttl itself",
    "cornerstone.integration.locks.prefix.value, Set cornerstone.integration.locks.prefix itself"
  })
  void refusesAProperty(String name, String remedy) {
    String circular = "=hush${" + name + "}";
    assertRefused(ours.withPropertyValues(name + circular), "The property " + name, remedy);
  }

  @Test
  void refusesBeforeABeanGetsTheClient() {
    withVariables(ours.withBean("early", EarlyUser.class), "CORNERSTONE_KEY_PREFX=a/")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll("'early'", "CORNERSTONE_KEY_PREFX"));
  }

  @Test
  void refusesANameBelowASettingOfAMemberOnlyIfThereIsOne() {
    assertRefused(withSettings(Contexts.embedded(), "embedded.data-dir.path=hush"), "data-dir");
    assertStarts(withSettings(ours, "embedded.data-dir.path=a", "embedded.secret.file=a"));
  }

  @Test
  void refusesANearMissBesideTheApplicationsClient() {
    assertRefused(withSettings(ownClient, "sesion-tll=5s"), "cornerstone.session-ttl");
    assertRefused(withSettings(ownClient, "shedlok.prefix=a/"), "cornerstone.shedlock.prefix");
  }

  @Test
  void leavesNamesAloneThatMayConfigureTheApplicationsClient() {
    assertStarts(
        withSettings(
            withVariables(ownClient, "CORNERSTONE_ENDPOINT=a:1"),
            "endpoint=a:1",
            "keys-prefix=shop/",
            "usernames=anna",
            "pasword=a",
            "password-files=a",
            "tokens[0]=a",
            "token.path=a",
            "call-timeouts=5s",
            "connect-timeout-s=5",
            "await-clusters=5s",
            "ssl.bundles=a",
            "url=a:1",
            "lock-timeout=5s",
            "shedlock.at-most=5m",
            "[0]=a"));
  }

  @Test
  void refusesSuchANameBesideTheStartersClient() {
    assertRefused(withSettings(ours, "endpoint=a:1"), "cornerstone.endpoint is unknown");
  }

  @Test
  void acceptsEverySpellingThatBootBinds() {
    ApplicationContextRunner variables =
        withVariables(
            Contexts.bare(),
            "CORNERSTONE_ENDPOINTS_0=127.0.0.1:" + Ports.free(),
            "CORNERSTONE_ENDPOINTS_1_=127.0.0.1:" + Ports.free(),
            "CORNERSTONE_KEYPREFIX=a/",
            "CORNERSTONE_KEY_PREFIX=a/",
            "cornerstone_call_timeout=3s",
            "cornerstone.connect-timeout=3s",
            "CORNERSTONE_EMBEDDED_DATA_DIR=a",
            "CORNERSTONE_EMBEDDED_JOIN_ONLY=false",
            "CORNERSTONE_DISCOVERY_METADATA_A=1");
    assertStarts(
        withSettings(
            variables,
            "sessionTtl=5s",
            "close_timeout=5s",
            "shedlock.PREFIX=jobs/",
            "discovery.service_name=shop",
            "discovery.metadata.prot=1",
            "discovery.metadata[a.b]=1",
            "integration.leader.roles[0]=a"));
  }

  @Test
  void leavesTheNamesOfOtherProgramsAlone() {
    List<String> variables = new ArrayList<>();
    for (String service : List.of("", "_CLIENT", "_PEERS", "_EMBEDDED", "_TOKEN")) {
      Stream.of(
              "_SERVICE_HOST=10.0.0.1",
              "_SERVICE_PORT=2379",
              "_SERVICE_PORT_CLIENT=2379",
              "_PORT=tcp://10.0.0.1:2379",
              "_PORT_2379_TCP=tcp://10.0.0.1:2379",
              "_PORT_2379_TCP_PROTO=tcp",
              "_PORT_2379_TCP_PORT=2379",
              "_PORT_2379_TCP_ADDR=10.0.0.1")
          .forEach(end -> variables.add("CORNERSTONE" + service + end));
    }
    Stream.of("JAR", "JAVA_OPTS", "CACHE", "JOIN_SECRET", "VERSION", "HOME", "DB_PASSWORD")
        .forEach(name -> variables.add("CORNERSTONE_" + name + "=a"));
    Stream.of("CONFIG", "ENDPOINTS", "KEY_PREFIX", "TOKEN", "USER", "CALL_TIMEOUT")
        .forEach(name -> variables.add("CORNERSTONE_CLIENT_" + name + "=a"));
    variables.add("CI_CORNERSTONE_TOKEN=a");
    assertStarts(
        withVariables(ours, variables.toArray(String[]::new))
            .withSystemProperties("cornerstone.launcher=a", "cornerstone.libraries=a"));
  }

  @Test
  void leavesEmptyValuesAlone() {
    assertStarts(
        withSettings(
            withVariables(ours, "CORNERSTONE_KEY_PREFX="),
            "password.file=",
            "token.file=${NOT_SET_ANYWHERE:}"));
  }

  @Test
  void leavesNamesAloneThatAPlaceholderReads() {
    assertStarts(
        withSettings(
            withVariables(
                Contexts.bare().withPropertyValues("my.setting=${cornerstone.token-ttl:1}"),
                "CORNERSTONE_ENDPOINT=127.0.0.1:" + Ports.free(),
                "CORNERSTONE_KEY_PREFIX_BLUE=a/",
                "CORNERSTONE_TOKEN_TTL=5"),
            "endpoints=${CORNERSTONE_ENDPOINT}",
            "key-prefix=${NOT_SET_ANYWHERE:${CORNERSTONE_KEY_PREFIX_BLUE}}"));
  }

  @Test
  void leavesNamesAloneThatTheApplicationBinds() {
    ApplicationContextRunner own =
        ours.withBean(EarlyUser.class).withUserConfiguration(WithOwnSettings.class);
    assertStarts(
        withSettings(
            withVariables(own, "CORNERSTONE_ENDPOINT=a:1", "CORNERSTONE_TOKENS=a"),
            "password.path=a"));
    assertRefused(withVariables(own, "CORNERSTONE_KEY_PREFX=a/"), "CORNERSTONE_KEY_PREFX");
  }
}
