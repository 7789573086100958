package io.cornerstone.server;

import io.cornerstone.server.boot.ConfigAccess;
import io.cornerstone.server.boot.SettingNames;
import java.util.List;
import java.util.Optional;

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
  public Optional<SettingNames> settingNames(TlsConfig tls) {
    final List<String> names = tls.settingNames();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SettingNames(
                names.get(0),
                names.get(1),
                names.get(2),
                names.get(3),
                names.get(4),
                names.get(5),
                names.get(6)));
  }

  @Override
  public TlsConfig withSettingNames(TlsConfig tls, SettingNames names) {
    return tls.withSettingNames(
        List.of(
            names.urls(),
            names.certificate(),
            names.ca(),
            names.requiredCertificate(),
            names.revocationList(),
            names.allowedHosts(),
            names.allowedNames()));
  }
}
