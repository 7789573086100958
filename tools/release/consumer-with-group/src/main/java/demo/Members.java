package demo;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Takes a lock on an embedded member, first in plain Java and then through the starter. */
@EnableAutoConfiguration
public class Members {
  public static void main(String[] arguments) throws Exception {
    try (var server = EmbeddedServer.start(ServerConfig.DEFAULT);
        var coordinator = Coordinator.connect(server.clientUrls().get(0).toString())) {
      printUnderLock(coordinator, "locked on an embedded member");
    }
    try (var context =
        SpringApplication.run(
            Members.class,
            "--cornerstone.embedded.enabled=true",
            "--cornerstone.embedded.voters=1")) {
      printUnderLock(context.getBean(Coordinator.class), "locked through the starter");
    }
  }

  private static void printUnderLock(Coordinator coordinator, String line) throws Exception {
    coordinator.lock("report").run(Duration.ofSeconds(30), hold -> System.out.println(line));
  }
}
