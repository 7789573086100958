package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.watch.Watcher;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Uses the client. Runs in a process without the optional libraries. */
public final class PlainUse {
  private PlainUse() {}

  /** Puts and watches a key, which loads the relevant classes. The argument is the endpoint. */
  public static void main(String[] args) throws Exception {
    for (String absent :
        List.of(
            "io.micrometer.core.instrument.MeterRegistry", "io.opentelemetry.api.OpenTelemetry")) {
      assertThatThrownBy(() -> Class.forName(absent)).isInstanceOf(ClassNotFoundException.class);
    }
    ClientConfig patient =
        ClientConfig.DEFAULT
            .withEndpoints(List.of(args[0]))
            .withCallTimeout(Duration.ofSeconds(20))
            .withConnectTimeout(Duration.ofSeconds(15));
    try (Client client = Client.connect(patient)) {
      Watcher watcher = client.watch().listen(event -> {});
      watcher.created().get(20, TimeUnit.SECONDS);
      long revision =
          client.kv().put(Bytes.of("k"), Bytes.of("v")).get(20, TimeUnit.SECONDS).revision();
      client.diagnose().get(20, TimeUnit.SECONDS);
      assertThat(revision).isEqualTo(7);
    }
  }
}
