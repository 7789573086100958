package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Connects to a member, and sends a chain as it is, whichever CAs the member asks for. */
final class TlsCaller extends X509ExtendedKeyManager {
  /** The preface of HTTP/2 with empty settings. Client and peer ports answer it. */
  static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

  static final String REQUEST = "GET /version HTTP/1.1\r\nHost: right.test\r\n\r\n";

  private final @Nullable PrivateKey key;
  private final List<X509Certificate> chain;
  private final List<X509Certificate> trusted;

  /**
   * @param key null for a caller without a certificate
   * @param trusted the CAs of the member; empty to accept any member
   */
  TlsCaller(@Nullable PrivateKey key, List<X509Certificate> chain, List<X509Certificate> trusted) {
    this.key = key;
    this.chain = chain;
    this.trusted = trusted;
  }

  /** Returns a caller that has no certificate, and accepts any member. */
  static TlsCaller anonymous() {
    return new TlsCaller(null, List.of(), List.of());
  }

  boolean isAdmittedAsClient(ServerProcess member) {
    return isAdmitted(member.clientUrl());
  }

  boolean isAdmittedAsPeer(ServerProcess member) {
    String prefix = "--listen-peer-urls=";
    String flag =
        member.flags().stream().filter(one -> one.startsWith(prefix)).findFirst().orElseThrow();
    return isAdmitted(URI.create(flag.substring(prefix.length())));
  }

  private boolean isAdmitted(URI url) {
    return isAdmitted(url.getPort(), parameters -> {});
  }

  /**
   * Calls a port of the loopback address, which must be open.
   *
   * @param offer changes what the caller offers. Without application protocols, it uses HTTP/1.1
   */
  boolean isAdmitted(int port, Consumer<SSLParameters> offer) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      TrustManager[] trust =
          trusted.isEmpty()
              ? InsecureTrustManagerFactory.INSTANCE.getTrustManagers()
              : new TrustManager[] {TlsManagers.trust(trusted)};
      context.init(new KeyManager[] {this}, trust, null);
      try (Socket socket =
          context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
        return isAnswered((SSLSocket) socket, offer);
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean isAnswered(SSLSocket socket, Consumer<SSLParameters> offer)
      throws IOException {
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    offer.accept(parameters);
    String request = parameters.getApplicationProtocols().length > 0 ? PREFACE : REQUEST;
    socket.setSSLParameters(parameters);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(30_000);
    try {
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return socket.getInputStream().read() >= 0;
    } catch (SSLException | SocketException alertOrReset) {
      return false;
    }
  }

  @Override
  public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return key == null ? null : "caller";
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return chain.toArray(X509Certificate[]::new);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    return key;
  }

  @Override
  public String[] getClientAliases(String keyType, Principal[] issuers) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String[] getServerAliases(String keyType, Principal[] issuers) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
    throw new UnsupportedOperationException();
  }
}
