package io.cornerstone.server.boot;

import static java.util.Objects.requireNonNull;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.HttpConfig;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import java.lang.invoke.MethodHandles;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Creates the {@link EmbeddedServer} of a run that was started with other {@link
 * io.cornerstone.server.boot.runtime.ServerSeams}, and reaches the hidden part of the
 * configuration.
 *
 * <p>Public methods for that would be part of the API. Therefore {@link EmbeddedServer} registers
 * the implementation here when it is initialized.
 */
public abstract class ServerAccess {
  private static volatile @Nullable ServerAccess instance;

  /** Called once, by {@link EmbeddedServer}. */
  public static void register(ServerAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link EmbeddedServer} has not been used yet. */
  public static ServerAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(EmbeddedServer.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("EmbeddedServer is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /** Returns the public view of a run. */
  public abstract EmbeddedServer server(ServerConfig config, ServerRun run);

  /** Returns whether the user has turned restoring on or off. */
  public abstract boolean isRestoreChosen(JoinConfig join);

  public abstract boolean hasAcceptedPlaceholder(JoinConfig join);

  /** Returns whether the user has set the allowed hosts. */
  public abstract boolean areHostsChosen(HttpConfig http);

  /** Returns empty if the settings come from Java calls. */
  public abstract Optional<UnaryOperator<String>> settingNames(TlsConfig tls);

  public abstract TlsConfig withSettingNames(TlsConfig tls, UnaryOperator<String> names);
}
