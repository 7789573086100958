package io.cornerstone.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.fault.Direction;
import io.cornerstone.testkit.fault.FaultProxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OrderlyStopIT {
  @Test
  void answersAWriteThatWasSentBeforeTheClientLearnedOfTheStop() {
    EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
    try (server;
        FaultProxy link = FaultProxy.before(server.clientUrls().get(0).toString());
        Client client = Client.connect(link.endpoint())) {
      server.ready().join();
      long before = client.kv().put("key", "first").join().revision();
      link.delay(Direction.TO_CLIENT, Duration.ofMillis(300));
      link.delay(Direction.TO_SERVER, Duration.ofMillis(100));

      CompletableFuture<PutResult> onItsWay = client.kv().put("key", "second");
      server.close();

      assertThat(onItsWay.join().revision()).isEqualTo(before + 1);
    }
  }
}
