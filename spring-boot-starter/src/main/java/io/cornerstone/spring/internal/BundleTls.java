package io.cornerstone.spring.internal;

import io.cornerstone.client.TlsFiles;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.NestedExceptionUtils;

/** The managers of an SSL bundle. They are created again when the bundle has been replaced. */
final class BundleTls {
  private final CornerstoneConnectionDetails details;
  private volatile Managers managers;

  private record Managers(
      SslBundle bundle, X509ExtendedTrustManager trust, X509ExtendedKeyManager key) {
    static Managers of(SslBundle bundle) {
      return new Managers(
          bundle,
          first(bundle.getManagers().getTrustManagers(), X509ExtendedTrustManager.class),
          first(bundle.getManagers().getKeyManagers(), X509ExtendedKeyManager.class));
    }
  }

  private BundleTls(CornerstoneConnectionDetails details, SslBundle bundle) {
    this.details = details;
    this.managers = Managers.of(bundle);
  }

  /** Reads the bundle now, so that a broken one ends the start. */
  static TlsFiles of(CornerstoneConnectionDetails details, SslBundle bundle) {
    try {
      BundleTls tls = new BundleTls(details, bundle);
      String[] ciphers = bundle.getOptions().getCiphers();
      return TlsFiles.DEFAULT
          .withTrustManager(() -> tls.current().trust())
          .withKeyManager(() -> tls.current().key())
          .withProtocols(protocols(bundle))
          .withCiphers(ciphers == null ? List.of() : List.of(ciphers));
    } catch (RuntimeException e) {
      throw new SetupException(
          "The SSL bundle for the cluster cannot be used: "
              + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
          "Correct the bundle that cornerstone.ssl.bundle names.",
          e);
    }
  }

  /** The protocol of a bundle names a context of the JDK, which also enables older versions. */
  private static List<String> protocols(SslBundle bundle) {
    String[] enabled = bundle.getOptions().getEnabledProtocols();
    if (enabled != null) {
      return List.of(enabled);
    }
    return bundle.getProtocol().equals(SslBundle.DEFAULT_PROTOCOL)
        ? List.of()
        : List.of(bundle.createSslContext().getDefaultSSLParameters().getProtocols());
  }

  private Managers current() {
    SslBundle bundle = details.getSslBundle();
    Managers known = managers;
    if (bundle != null && !bundle.equals(known.bundle())) {
      known = Managers.of(bundle);
      managers = known;
    }
    return known;
  }

  private static <T> T first(Object[] managers, Class<T> type) {
    return Stream.of(managers)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("it has no " + type.getSimpleName()));
  }
}
