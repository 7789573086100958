package io.cornerstone.server;

import io.cornerstone.server.boot.ConfigAccess;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Gives the other packages what the configuration keeps from users. */
final class ConfigInternals implements ConfigAccess {
  @Override
  public boolean isRestoreChosen(JoinConfig join) {
    return join.isRestoreChosen();
  }

  @Override
  public boolean hasAcceptedPlaceholder(JoinConfig join) {
    return join.hasAcceptedPlaceholder();
  }

  @Override
  public boolean hasEmptyCaList(TlsConfig tls) {
    return tls.hasEmptyCaList();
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
