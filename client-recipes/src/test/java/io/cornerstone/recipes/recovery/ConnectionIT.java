package io.cornerstone.recipes.recovery;

import com.sun.net.httpserver.HttpServer;
import io.cornerstone.testkit.cluster.Backend;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** Runs the contract against Cornerstone. */
class ConnectionIT extends ConnectionContract {
  @Override
  Backend backend() {
    return Backend.parse("jvm");
  }

  @Test
  void namesAnHttp1ServerAndAClosedPort() throws IOException {
    HttpServer web =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String endpoint = "http://127.0.0.1:" + web.getAddress().getPort();
    web.start();
    try {
      assertNamesCause(endpoint, "HTTP/1");
    } finally {
      web.stop(0);
    }
    assertNamesCause(endpoint, "Connection refused");
  }
}
