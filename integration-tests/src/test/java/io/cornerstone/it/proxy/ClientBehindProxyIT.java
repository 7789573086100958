package io.cornerstone.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.watch.Watcher;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our client at the limits of the proxy. */
class ClientBehindProxyIT extends ProxyFixture {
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
}
