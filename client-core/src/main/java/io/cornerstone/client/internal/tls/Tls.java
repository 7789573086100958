package io.cornerstone.client.internal.tls;

import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.input.Reloaded;
import io.cornerstone.internal.input.Source;
import io.cornerstone.internal.input.TextFile;
import io.cornerstone.internal.input.TlsManagers;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates channel credentials from {@link TlsFiles}. */
public final class Tls {
  private static final Logger LOG = LoggerFactory.getLogger(Tls.class);

  private Tls() {}

  /**
   * Reads the files.
   *
   * @throws IllegalArgumentException if a file cannot be read or has invalid content
   */
  public static ChannelCredentials credentials(TlsFiles files) {
    TlsChannelCredentials.Builder builder = TlsChannelCredentials.newBuilder();
    Path certificate = files.certificate().orElse(null);
    Path key = files.key().orElse(null);
    try {
      builder.trustManager(trust(files.trustedCa().orElse(null)));
      if (certificate != null && key != null) {
        builder.keyManager(
            new ReloadingKey(
                reloaded(List.of(certificate, key), () -> TlsManagers.key(certificate, key))));
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException("TLS files cannot be used: " + TextFile.reason(e), e);
    }
    return builder.build();
  }

  /** Verifies servers by the certificates in a file; null for the JVM's default trust store. */
  public static TrustManager trust(@Nullable Path ca) throws IOException, GeneralSecurityException {
    return new ReloadingTrust(
        reloaded(ca == null ? List.of() : List.of(ca), () -> TlsManagers.trustFile(ca)));
  }

  private static <T> Reloaded<T> reloaded(List<Path> files, Source.Reader<T> reader)
      throws IOException, GeneralSecurityException {
    return new Reloaded<>(new Source<>(files, reader), LOG::info, LOG::warn);
  }
}
