package io.cornerstone.server.boot;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.TlsConfig;
import java.util.List;
import java.util.Optional;

/**
 * The part of the configuration that decides the {@link SecurityWarnings}, and is no API. {@link
 * ServerAccess#config} returns the implementation.
 */
public interface ConfigAccess {
  List<String> secretWarnings(JoinConfig join);

  Optional<String> secretWarning(TlsConfig tls);

  /** Returns whether the last CAs that were set are an empty list. */
  boolean hasEmptyCaList(TlsConfig tls);

  boolean areRulesReported(TlsConfig tls);

  /** For the program, which reports rules without effect itself, by the names of their flags. */
  TlsConfig withRulesReported(TlsConfig tls);
}
