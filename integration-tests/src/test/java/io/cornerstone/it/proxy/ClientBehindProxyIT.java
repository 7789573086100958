package io.cornerstone.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.Watcher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our client at the limits of the proxy. */
class ClientBehindProxyIT extends ProxyFixture {
  private static final DeleteOptions WITH_PREVIOUS = DeleteOptions.DEFAULT.withPrevKv();

  /** A small member cancels the watcher. A small proxy ends the whole stream. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWatcherGetsARevisionThatIsTooLargeForOneMessage(boolean isProxySmall) {
    Chain chain = chainWithLargeValues(isProxySmall);
    Client client = closing(Client.connect(chain.proxy().endpoint()));
    List<Bytes> keys = new CopyOnWriteArrayList<>();
    Watcher watcher =
        client.watch().prefix("a").withPrevKv().listen(event -> keys.add(event.key()));
    watcher.created().join();

    client.kv().delete(KeyRange.prefix("a")).join();
    chain.direct().put("a", "");

    until("all events", () -> keys.size() >= 5);
    assertThat(keys).map(Bytes::utf8).containsExactly("a0", "a1", "a2", "a3", "a");
  }

  @Test
  void theLargeResultOfAWriteIsReadInPagesBelowTheKeyPrefix() {
    Client client = clientBelowA(chainWithLargeValues(false));

    List<KeyValue> deleted = client.kv().delete(KeyRange.all(), WITH_PREVIOUS).join().prevKvs();

    assertThat(deleted).map(kv -> kv.key().utf8()).containsExactly("0", "1", "2", "3");
    assertThat(deleted).map(kv -> kv.value().size()).containsOnly(1_200_000);
  }

  /** The proxy has not read the response, so it cannot name the revision. */
  @Test
  void aWriteWhoseResultExceedsTheLimitOfTheProxyIsNotReportedAsRefused() {
    Client client = clientBelowA(chainWithLargeValues(true));

    assertThatThrownBy(client.kv().delete(KeyRange.all(), WITH_PREVIOUS)::join)
        .hasCauseInstanceOf(IndeterminateException.class)
        .hasMessageContaining("memory-budget-bytes");
    assertThat(client.kv().get(KeyRange.all()).join().count()).isZero();
  }

  /** gRPC refuses the request at the member and the response at the proxy in the same words. */
  @Test
  void theProxyTellsALargeResponseFromARequestThatExceedsTheSameLimitOfTheMember() {
    int messageBytesMax = 1 << 20;
    Chain chain =
        chain(
            ONE.withFlags("--max-request-bytes=" + messageBytesMax / 2),
            CACHING.withResponseBytesMax(messageBytesMax).withNamespace("in/"));
    Client client = clientBelowA(chain);
    Map<String, String> entries = new HashMap<>();
    IntStream.range(0, 3).forEach(i -> entries.put("k" + i, "x".repeat(400_000)));
    client.kv().putAll(entries).join();

    assertThatThrownBy(client.kv().delete(KeyRange.all(), WITH_PREVIOUS)::join)
        .cause()
        .isInstanceOf(IndeterminateException.class)
        .hasMessageStartingWith(
            "grpc-proxy: the request was executed, but its response exceeds the 1048576 bytes of --max-recv-bytes");
    assertThat(client.kv().get(KeyRange.all()).join().count()).isZero();
    assertThatThrownBy(client.kv().put("k", "x".repeat(messageBytesMax))::join)
        .hasCauseExactlyInstanceOf(EtcdException.class)
        .hasMessageNotContaining("was executed");
  }

  private Client clientBelowA(Chain chain) {
    return closing(
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(List.of(chain.proxy().endpoint()))
                .withCallTimeout(Proxies.PATIENCE)
                .withKeyPrefix("a")));
  }
}
