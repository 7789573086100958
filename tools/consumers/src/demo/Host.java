package demo;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Runs a command with the URL of a server as its last argument. */
public final class Host {
  private Host() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (EmbeddedServer server = start()) {
      List<String> command = new ArrayList<>(List.of(arguments));
      command.add(server.clientUrls().get(0).toString());
      int code = new ProcessBuilder(command).inheritIO().start().waitFor();
      Locking.check(code == 0, "the command ended with " + code);
    }
  }

  static EmbeddedServer start() throws IOException {
    return EmbeddedServer.start(ServerConfig.singleMember(Files.createTempDirectory("demo")));
  }
}
