package io.cornerstone.cli.v2.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.cornerstone.client.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class V2ClientIT {
  @Test
  void refusesWhatIsNoHttpUrl() {
    for (String text : List.of("ftp://a", "http://", "http://a_1:65536", "http://a:x", "a:1")) {
      assertThat(V2Client.parseUrl(text)).as(text).isEmpty();
    }
  }

  @Test
  void anAtSignAfterTheHostEndsNoLogin() {
    for (String text : List.of("http://a/v2/keys/team@", "http://a:1/v2/keys/team@10:30:00")) {
      assertThat(V2Client.parseUrl(text)).contains(URI.create(text));
    }
  }

  @Test
  void logsInAtAHostWithAnUnderscore() throws IOException {
    URI url = V2Client.parseUrl(" HTTP://root:p%40w@etcd_1:2379/v2/keys").orElseThrow();
    List<String> seen = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          seen.add(exchange.getRequestHeaders().getFirst("Host"));
          seen.add(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(404, 0);
          exchange.getResponseBody().write("{\"errorCode\":100}".getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    try {
      Proxy proxy = new Proxy(Proxy.Type.HTTP, server.getAddress());
      assertThat(new V2Client(url, TlsFiles.DEFAULT, proxy, Duration.ofSeconds(30)).get("/a"))
          .isEmpty();
    } finally {
      server.stop(0);
    }
    assertThat(seen).containsExactly("etcd_1:2379", "Basic cm9vdDpwQHc=");
  }
}
