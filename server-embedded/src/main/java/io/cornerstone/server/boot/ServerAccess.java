package io.cornerstone.server.boot;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Creates the {@link EmbeddedServer} of a run that was started with other {@link ServerSeams}, and
 * reaches the hidden part of the configuration.
 *
 * <p>Public methods for that would be part of the API. Therefore {@link EmbeddedServer} registers
 * both here when it is loaded.
 */
public final class ServerAccess {
  private record Registered(
      BiFunction<ServerConfig, ServerRun, EmbeddedServer> constructor, ConfigAccess config) {}

  private static volatile @Nullable Registered registered;

  private ServerAccess() {}

  /** Called once, by {@link EmbeddedServer}. */
  public static void register(
      BiFunction<ServerConfig, ServerRun, EmbeddedServer> constructor, ConfigAccess config) {
    registered = new Registered(constructor, config);
  }

  /** Returns the public view of a run. */
  public static EmbeddedServer server(ServerConfig config, ServerRun run) {
    return registered().constructor().apply(config, run);
  }

  public static ConfigAccess config() {
    return registered().config();
  }

  private static Registered registered() {
    if (registered == null) {
      try {
        Class.forName(EmbeddedServer.class.getName()); // Initializes it.
      } catch (ClassNotFoundException e) {
        throw new LinkageError(e.getMessage(), e);
      }
    }
    return Objects.requireNonNull(registered);
  }
}
