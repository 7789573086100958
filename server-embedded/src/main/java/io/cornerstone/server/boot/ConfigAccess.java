package io.cornerstone.server.boot;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.TlsConfig;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The part of the configuration that decides the messages of a start, and is no API. {@link
 * ServerAccess#config} returns the implementation.
 */
public interface ConfigAccess {
  /** Returns whether the user has turned restoring on or off. */
  boolean isRestoreChosen(JoinConfig join);

  boolean hasAcceptedPlaceholder(JoinConfig join);

  /** Returns whether the last CAs that were set are an empty list. */
  boolean hasEmptyCaList(TlsConfig tls);

  /** Returns empty if the settings come from Java calls. */
  Optional<UnaryOperator<String>> settingNames(TlsConfig tls);

  TlsConfig withSettingNames(TlsConfig tls, UnaryOperator<String> names);
}
