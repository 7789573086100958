package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.cornerstone.internal.input.TlsManagers;
import io.cornerstone.testkit.cluster.ServerProcess;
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
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;

/** Connects to a member, and sends a chain as it is, whichever CAs the member asks for. */
final class TlsCaller extends X509ExtendedKeyManager {
  /** The preface of HTTP/2 with empty settings. All ports answer it, some with an error. */
  private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

  private final PrivateKey key;
  private final List<X509Certificate> chain;
  private final List<X509Certificate> trusted;

  TlsCaller(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> trusted) {
    this.key = key;
    this.chain = chain;
    this.trusted = trusted;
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
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {this}, new TrustManager[] {TlsManagers.trust(trusted)}, null);
      try (Socket socket =
          context
              .getSocketFactory()
              .createSocket(InetAddress.getLoopbackAddress(), url.getPort())) {
        return isAnswered((SSLSocket) socket);
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean isAnswered(SSLSocket socket) throws IOException {
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    socket.setSSLParameters(parameters);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(30_000);
    try {
      socket.getOutputStream().write(PREFACE.getBytes(US_ASCII));
      return socket.getInputStream().read() >= 0;
    } catch (SSLException | SocketException alertOrReset) {
      return false;
    }
  }

  @Override
  public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
    return "caller";
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return chain.toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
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
