package io.cornerstone.server;

import io.cornerstone.server.boot.ServerAccess;
import io.cornerstone.server.boot.ServerRun;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Gives the other packages what a server and its configuration keep from users. */
final class ServerInternals extends ServerAccess {
  @Override
  public EmbeddedServer server(ServerConfig config, ServerRun run) {
    return new EmbeddedServer(config, run);
  }

  @Override
  public boolean isRestoreChosen(JoinConfig join) {
    return join.isRestoreChosen();
  }

  @Override
  public boolean hasAcceptedPlaceholder(JoinConfig join) {
    return join.hasAcceptedPlaceholder();
  }

  @Override
  public boolean areHostsChosen(HttpConfig http) {
    return http.areHostsChosen();
  }

  @Override
  public Optional<UnaryOperator<String>> settingNames(TlsConfig tls) {
    return Optional.ofNullable(tls.settingNames());
  }

  @Override
  public TlsConfig withSettingNames(TlsConfig tls, UnaryOperator<String> names) {
    return tls.withSettingNames(names);
  }
}
