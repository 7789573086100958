package io.cornerstone.manual;

import io.cornerstone.recipes.*;
import io.cornerstone.server.*;
import java.nio.file.Path;
import java.time.Duration;

class Hello {
  public static void main(String[] arguments) throws Exception {
    try (var server = EmbeddedServer.start(ServerConfig.singleMember(Path.of("hello.etcd")));
        var coordinator =
            Coordinator.connect(server.clientUrls().get(0).toString())) { // Or your etcd.
      coordinator
          .lock("locks/report")
          .run(Duration.ofSeconds(30), hold -> System.out.println("I hold the lock"));
    }
  }
}
