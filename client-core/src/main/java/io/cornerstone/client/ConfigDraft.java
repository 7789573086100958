package io.cornerstone.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link ClientConfig} that is being created, with their defaults. */
final class ConfigDraft {
  static final String ENDPOINTS_CALL = "ClientConfig.withEndpoints";

  List<String> endpoints = List.of("http://127.0.0.1:2379");
  Duration callTimeout = Duration.ofSeconds(5);
  Duration connectTimeout = Duration.ofSeconds(2);
  Duration pingInterval = Duration.ofSeconds(10);
  Duration pingTimeout = Duration.ofSeconds(5);
  Duration backoffFirst = Duration.ofMillis(25);
  Duration backoffMax = Duration.ofSeconds(1);
  @Nullable Executor callbackExecutor;
  @Nullable Credentials credentials;
  @Nullable Path passwordFile;
  @Nullable Supplier<String> tokenSupplier;
  TlsFiles tls = TlsFiles.DEFAULT;
  Duration memberSyncInterval = Duration.ZERO;
  @Nullable Duration tokenTtl;
  int watchStreamsMax = WatchStreamBounds.DEFAULT;
  String keyPrefix = "";

  // The names under which the user has set the endpoints and TLS, for messages.
  String endpointsName = ENDPOINTS_CALL;
  List<String> tlsNames = List.of();
}
