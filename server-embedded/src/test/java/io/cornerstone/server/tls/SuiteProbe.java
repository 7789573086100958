package io.cornerstone.server.tls;

import io.cornerstone.internal.tls.TlsManagers;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** Finds out which cipher suites of TLS 1.2 a port with an RSA key accepts. */
public final class SuiteProbe {
  public static final String ECDHE = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
  public static final String PLAIN_RSA = "TLS_RSA_WITH_AES_128_GCM_SHA256";

  private static final List<String> SUITES =
      List.of(
          ECDHE, PLAIN_RSA, "TLS_RSA_WITH_AES_256_CBC_SHA", "TLS_DHE_RSA_WITH_AES_128_GCM_SHA256");

  private SuiteProbe() {}

  /** It verifies nothing: the key usage of our certificates would rule out plain RSA. */
  private static SSLContext client(PrivateKeyEntry caller)
      throws IOException, GeneralSecurityException {
    final SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {TlsManagers.key(caller)},
        InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
        null);
    return context;
  }

  /** Returns false for a suite that this JDK has disabled, as newer ones do with plain RSA. */
  public static boolean canOffer(String suite) throws GeneralSecurityException {
    return List.of(SSLContext.getDefault().getDefaultSSLParameters().getCipherSuites())
        .contains(suite);
  }

  /** Offers each of a few suites alone. */
  public static List<String> accepted(TestAuthority authority, URI url)
      throws IOException, GeneralSecurityException {
    final SSLContext client = client(authority.issue("caller", "127.0.0.1"));
    final List<String> accepted = new ArrayList<>();
    for (String suite : SUITES) {
      if (canOffer(suite) && accepts(client, url, suite)) {
        accepted.add(suite);
      }
    }
    return accepted;
  }

  private static boolean accepts(SSLContext client, URI url, String suite) throws IOException {
    try (var socket =
        (SSLSocket) client.getSocketFactory().createSocket(url.getHost(), url.getPort())) {
      socket.setSoTimeout(60_000);
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      socket.setEnabledCipherSuites(new String[] {suite});
      socket.startHandshake();
      return true;
    } catch (SSLException | SocketException e) {
      return false;
    }
  }
}
