package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.JwtConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessSettingsTest {
  private static FlagValues read(String... arguments) {
    return CommandLine.read(ServerFlags.table(), List.of(arguments), Map.of());
  }

  private static AccessConfig config(String... arguments) {
    return ServerSettings.toConfig(read(arguments)).access();
  }

  private static void same(AccessConfig config, AccessConfig expected) {
    assertThat(config).usingRecursiveComparison().isEqualTo(expected);
  }

  @Test
  void defaultsAreEtcds() {
    same(config(), AccessConfig.DEFAULT);
    assertThat(config().simpleTokenTtl()).isEqualTo(Duration.ofSeconds(300));
    assertThat(config().bcryptCost()).isEqualTo(10);
  }

  @Test
  void setsSimpleTokensAndPasswordHashing() {
    same(
        config("--auth-token=simple", "--auth-token-ttl=7", "--bcrypt-cost=4"),
        AccessConfig.DEFAULT.withSimpleTokens(Duration.ofSeconds(7)).withBcryptCost(4));
    same(config("--auth-token-ttl=0"), AccessConfig.DEFAULT);
    assertThat(config("--auth-token-ttl=" + Long.MAX_VALUE).simpleTokenTtl())
        .isEqualTo(Duration.ofDays(36_500));
  }

  @Test
  void setsSignedTokens() {
    same(
        config("--auth-token=jwt,pub-key=/p,priv-key=/s,sign-method=PS512,ttl=1h30m"),
        AccessConfig.DEFAULT.withJwt(
            JwtConfig.of("PS512")
                .withPublicKey(Path.of("/p"))
                .withPrivateKey(Path.of("/s"))
                .withTtl(Duration.ofMinutes(90))));
    same(
        config("--auth-token=jwt,priv-key=/s,pub-key=,sign-method=HS256,ttl="),
        AccessConfig.DEFAULT.withJwt(JwtConfig.of("HS256").withPrivateKey(Path.of("/s"))));
  }

  @Test
  void anEmptyTypeMeansNoTokens() {
    assertThat(config("--auth-token=").hasTokens()).isFalse();
  }

  @Test
  void readsEnvironmentAndFile(@TempDir Path directory) throws IOException {
    final String jwt = "jwt,sign-method=HS256,priv-key=/s";
    final AccessConfig expected =
        AccessConfig.DEFAULT
            .withJwt(JwtConfig.of("HS256").withPrivateKey(Path.of("/s")))
            .withBcryptCost(5);
    final Map<String, String> variables =
        Map.of("ETCD_AUTH_TOKEN", jwt, "ETCD_BCRYPT_COST", "5", "ETCD_AUTH_TOKEN_TTL", "9");
    same(
        ServerSettings.toConfig(CommandLine.read(ServerFlags.table(), List.of(), variables))
            .access(),
        expected);
    final Path file =
        Files.writeString(
            directory.resolve("etcd.yml"),
            "auth-token: " + jwt + "\nauth-token-ttl: 9\nbcrypt-cost: 5\n");
    same(config("--config-file=" + file), expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "other | unknown type \"other\"",
        "jwt,sign-method | \"sign-method\" must have the form name=value",
        "jwt,sign-method=a=b | \"sign-method=a=b\" must have the form name=value",
        "jwt,ttl=1s,ttl=2s | ttl is set twice",
        "jwt,sign-method=RS256,ttl=5 | ttl must be a duration like 1h30m or 5m",
      })
  void refusesMalformedOptions(String value, String reason) {
    assertThatThrownBy(() -> config("--auth-token=" + value))
        .isInstanceOf(BadUsageException.class)
        .hasMessage("failed to create token provider: auth: invalid auth options: %s", reason);
  }

  @Test
  void warnsOfUnknownOptions() {
    assertThat(AccessSettings.warnings(read("--auth-token=jwt,x=1,sign-method=RS256,a=2")))
        .containsExactly("unknown JWT options: a, x");
    assertThat(AccessSettings.warnings(read("--auth-token=simple,x=1"))).isEmpty();
    assertThat(AccessSettings.warnings(read())).isEmpty();
  }
}
