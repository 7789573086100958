import io.cornerstone.recipes.*;
import io.cornerstone.server.*;

void main() throws Exception {
  var config = ServerConfig.singleMember(Path.of("hello.etcd"));
  try (var server = EmbeddedServer.start(config);
      // The address of your etcd works here too.
      var coordinator = Coordinator.connect(server.clientUrls().getFirst().toString())) {
    coordinator
        .lock("locks/report")
        .run(Duration.ofSeconds(30), _ -> IO.println("I hold the lock"));
  }
}
