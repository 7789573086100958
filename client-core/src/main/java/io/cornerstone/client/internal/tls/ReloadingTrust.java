package io.cornerstone.client.internal.tls;

import io.cornerstone.internal.input.Reloaded;
import io.cornerstone.internal.input.TlsManagers;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Trusts the certificates that the files contain at the time of the handshake. */
final class ReloadingTrust extends X509ExtendedTrustManager {
  private final Reloaded<X509ExtendedTrustManager> files;

  ReloadingTrust(Reloaded<X509ExtendedTrustManager> files) {
    this.files = files;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    TlsManagers.checkServer(files.get(), chain, authType, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    files.get().checkServerTrusted(chain, authType, socket);
  }

  /** Always refuses, because the host name cannot be verified without a connection. */
  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("the host name cannot be verified without a connection");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    throw ofClient();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
      throws CertificateException {
    throw ofClient();
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw ofClient();
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return files.get().getAcceptedIssuers();
  }

  private static CertificateException ofClient() {
    return new CertificateException("a client does not verify client certificates");
  }
}
