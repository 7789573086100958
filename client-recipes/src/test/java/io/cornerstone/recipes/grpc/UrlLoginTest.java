package io.cornerstone.recipes.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.grpc.NameResolver;
import io.grpc.SynchronizationContext;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No error or {@code toString} of the recipes repeats the password in a URL. */
class UrlLoginTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "@", "/", ":", ",", "#", "?", "%", " "})
  void noSettingRepeatsThePassword(String sign) {
    String url = "http://anna:qqq" + sign + "zzz@a";
    assertThat(Endpoint.of(url + ":1")).hasToString("Endpoint[address=http://a:1, metadata=null]");
    assertThatThrownBy(() -> Endpoint.of(url)).hasMessage("address must be host:port: http://a");
    assertThatThrownBy(() -> Coordinator.connect(url).close())
        .hasMessageContaining("malformed endpoint")
        .message()
        .doesNotContain("qqq", "zzz");
  }

  @Test
  void aTargetWithoutAServiceIsNamedWithoutItsLogin() {
    NameResolver.Args args =
        NameResolver.Args.newBuilder()
            .setDefaultPort(1)
            .setProxyDetector(address -> null)
            .setSynchronizationContext(new SynchronizationContext((thread, failure) -> {}))
            .setServiceConfigParser(
                new NameResolver.ServiceConfigParser() {
                  @Override
                  public NameResolver.ConfigOrError parseServiceConfig(Map<String, ?> config) {
                    return NameResolver.ConfigOrError.fromConfig(config);
                  }
                })
            .build();
    try (Client client = Client.connect("127.0.0.1:1")) {
      ServiceNameResolverProvider provider = new ServiceNameResolverProvider(client);
      assertThatThrownBy(() -> provider.newNameResolver(URI.create("etcd://anna:qqq@a:1"), args))
          .hasMessageEndingWith(": etcd://a:1");
    }
  }
}
