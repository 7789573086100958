package io.cornerstone.cli.gateway;

import io.cornerstone.internal.text.TextFile;
import io.cornerstone.internal.tls.TlsManagers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Verifies the certificate of an endpoint by a TLS handshake. */
final class HandshakeCheck {
  private final TrustManager trust;
  private final int timeoutMillis;

  private HandshakeCheck(TrustManager trust, Duration timeout) {
    this.trust = trust;
    this.timeoutMillis = Math.toIntExact(timeout.toMillis());
  }

  /** Trusts the certificates in the file, or without one those that the JVM trusts. */
  static HandshakeCheck trusting(Optional<Path> caFile, Duration timeout) throws IOException {
    try {
      return new HandshakeCheck(TlsManagers.trustFile(caFile.orElse(null)), timeout);
    } catch (IOException | GeneralSecurityException e) {
      final String source = caFile.map(Path::toString).orElse("the JVM");
      throw new IOException(
          "cannot read the CA certificates of " + source + ": " + TextFile.reason(e), e);
    }
  }

  /** Throws unless the endpoint shows a trusted certificate that is valid for the name. */
  void verify(GatewayEndpoint endpoint, String name) throws IOException, GeneralSecurityException {
    final NoIdentity identity = new NoIdentity();
    final SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {identity}, new TrustManager[] {trust}, null);
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), timeoutMillis);
      plain.setSoTimeout(timeoutMillis);
      final SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket(plain, name, endpoint.port(), true);
      final SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
    } catch (IOException e) {
      if (!identity.isRequestedByVerifiedServer) {
        throw e;
      }
    }
  }

  /**
   * The gateway has no certificate, so a member that requires one aborts the handshake. This key
   * manager records whether the member's own certificate had been accepted by then.
   */
  private static final class NoIdentity extends X509ExtendedKeyManager {
    private boolean isRequestedByVerifiedServer;

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      try {
        isRequestedByVerifiedServer =
            ((SSLSocket) socket).getHandshakeSession().getPeerCertificates().length > 0;
      } catch (SSLPeerUnverifiedException e) {
        isRequestedByVerifiedServer = false;
      }
      return null;
    }

    @Override
    public String @Nullable [] getClientAliases(String type, Principal[] issuers) {
      return null;
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return null;
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal[] issuers) {
      return null;
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
      return null;
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
      return null;
    }
  }
}
