package io.cornerstone.manual;

import io.cornerstone.recipes.*;
import io.cornerstone.server.*;
import java.nio.file.Path;
import java.time.Duration;

class Hello {
  public static void main(String[] arguments) throws Exception {
    var config = ServerConfig.singleMember(Path.of("hello.etcd"));
    try (var server = EmbeddedServer.start(config);
        // The address of your etcd works here too.
        var coordinator = Coordinator.connect(server.clientUrls().get(0).toString())) {
      coordinator
          .lock("locks/report")
          .run(Duration.ofSeconds(30), hold -> System.out.println("I hold the lock"));
    }
  }
}
