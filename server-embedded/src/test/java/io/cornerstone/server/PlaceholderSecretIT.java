package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The placeholder of a variable that is not set must not become a secret. */
class PlaceholderSecretIT {
  private static final String SECRET = "0123456789abcdef0123";

  private final String address = "127.0.0.1:" + FreePorts.one();
  private final JoinConfig join = JoinConfig.of(address).withVoters(1);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "${HIDDEN_SECRET_NAME}",
        "$(HIDDEN_SECRET_NAME)",
        " ${hidden.HIDDEN-secret}\r\n",
        "${HIDDEN}",
        "${HIDDEN_ONE:${HIDDEN_TWO}}",
        "$(cat\nHIDDEN/secret.txt)",
        "$HIDDEN_SECRET_NAME_2\n",
        "prod-${HIDDEN_NAME}",
        "prod-${HIDDEN_NAME:-}",
        "$(HIDDEN_NAME)-prod",
        "prod-$(cat /HIDDEN/secret.txt)"
      })
  void aPlaceholderIsRefusedAsSecretAndCountsAsNoAcceptedOne(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> join.withSecret(text))
        .withMessageContaining("variable that is not set")
        .withMessageNotContaining("HIDDEN");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TlsConfig.DEFAULT.withSharedSecret(text))
        .withMessageContaining("variable that is not set");
    assertThat(join.withAcceptedSecret(SECRET).withAcceptedSecret(text).acceptedSecret()).isEmpty();
  }

  @Test
  void anAcceptedPlaceholderAdmitsNobody() throws Exception {
    final String text = "${HIDDEN_SECRET_NAME}";
    final List<String> warnings =
        StartWarnings.with(
            "secret",
            () -> ClusterInstance.start(join.withSecret(SECRET).withAcceptedSecret(text)));
    assertThat(warnings).singleElement().asString().contains("as none").doesNotContain("HIDDEN");

    try (var instance = ClusterInstance.start(join.withSecret(SECRET).withAcceptedSecret(text))) {
      instance.ready().get(60, TimeUnit.SECONDS);
      put(TlsFiles.DEFAULT.withSharedSecret(SECRET).withAcceptedSecret(text), 60);
      // The second secret only lets this client verify the instance.
      final TlsFiles guess = TlsFiles.DEFAULT.withSharedSecret(text).withAcceptedSecret(SECRET);
      assertThatThrownBy(() -> put(guess, 3)).isInstanceOf(CompletionException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SECRET,
        "$2a$10$abcdefghijklmnop",
        "${unclosed-and-random)",
        "r4nd$(m#Q!x)7&of-a-generator",
        "$lower_case_letters"
      })
  void otherSecretsGetNoWarning(String text) throws Exception {
    assertThat(StartWarnings.with("secret", () -> ClusterInstance.start(join.withSecret(text))))
        .isEmpty();
    assertThat(StartWarnings.with("secret", () -> member(text))).isEmpty();
  }

  private static EmbeddedServer member(String secret) {
    final List<URI> urls = List.of(URI.create("https://127.0.0.1:0"));
    final TlsConfig tls = TlsConfig.DEFAULT.withSharedSecret(secret);
    return EmbeddedServer.start(
        ServerConfig.DEFAULT
            .withListeners(ListenerConfig.DEFAULT.withClientUrls(urls).withPeerUrls(urls))
            .withClientTls(tls)
            .withPeerTls(tls));
  }

  private void put(TlsFiles tls, int seconds) {
    final ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(List.of("https://" + address))
            .withTls(tls)
            .withCallTimeout(Duration.ofSeconds(seconds));
    try (Client client = Client.connect(config)) {
      client.kv().put("key", "value").join();
    }
  }
}
