package io.cornerstone.server;

import io.cornerstone.server.boot.ConfigAccess;
import java.util.List;
import java.util.Optional;

/** Gives the other packages what the configuration keeps from users. */
final class ConfigInternals implements ConfigAccess {
  @Override
  public List<String> secretWarnings(JoinConfig join) {
    return join.secretWarnings();
  }

  @Override
  public Optional<String> secretWarning(TlsConfig tls) {
    return tls.secretWarning();
  }

  @Override
  public boolean hasEmptyCaList(TlsConfig tls) {
    return tls.hasEmptyCaList();
  }

  @Override
  public boolean areRulesReported(TlsConfig tls) {
    return tls.areRulesReported();
  }

  @Override
  public TlsConfig withRulesReported(TlsConfig tls) {
    return tls.withRulesReported();
  }
}
