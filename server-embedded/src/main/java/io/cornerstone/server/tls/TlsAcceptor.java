package io.cornerstone.server.tls;

import io.cornerstone.internal.tls.HostNames;
import io.cornerstone.internal.tls.Reloaded;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.Warnings;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Accepts the encrypted connections of one kind of callers: clients, or other members. Thread-safe.
 */
public final class TlsAcceptor {
  private static final ServerLog log = ServerLog.of(TlsAcceptor.class);

  private final Reloaded<Contexts.Accepting> context;
  private final OpenHandshakes open;
  private final TlsThreads threads;
  private final boolean checksAddress;

  /**
   * Reads the certificates.
   *
   * @param kind {@code peer} if the callers are members; any other kind is only for the log
   * @throws IOException if a file cannot be read
   * @throws GeneralSecurityException if a file has invalid content
   */
  public TlsAcceptor(TlsSettings settings, String kind, TlsThreads threads)
      throws IOException, GeneralSecurityException {
    this(settings, kind, threads, log::warn);
  }

  /**
   * @param rejections receives the lines about refused connections
   */
  TlsAcceptor(TlsSettings settings, String kind, TlsThreads threads, Consumer<String> rejections)
      throws IOException, GeneralSecurityException {
    this(settings, kind, threads, rejections, InstantSource.system());
  }

  /**
   * @param clock decides whether certificates have expired
   */
  TlsAcceptor(
      TlsSettings settings,
      String kind,
      TlsThreads threads,
      Consumer<String> rejections,
      InstantSource clock)
      throws IOException, GeneralSecurityException {
    // The other members probably have certificates of the same kind, and refusing them would cost
    // the quorum. A reload keeps this decision, since they get proper certificates one by one.
    final Optional<String> exemption =
        kind.equals("peer") ? Contexts.ownViolation(settings, clock) : Optional.empty();
    this.context = Contexts.reloaded(Contexts.ofServer(settings, exemption.isEmpty(), clock));
    checkSuites(settings, context.get(), kind);
    exemption.ifPresent(TlsAcceptor::warnOfExemption);
    this.open = new OpenHandshakes(new Warnings(threads.background(), rejections), kind);
    this.threads = threads;
    this.checksAddress = settings.rules().checksAddress();
    log.info(
        "starting with {} TLS: provider={} protocols={} client-cert-auth={}",
        kind,
        context.get().provider(),
        settings.protocols(),
        settings.rules().requiresCertificate());
  }

  private static void checkSuites(TlsSettings settings, Contexts.Accepting accepting, String kind)
      throws GeneralSecurityException {
    NamedSuites.check(settings, accepting.ssl(), "the " + kind + " port");
    if (!accepting.lacksSuite()) {
      return;
    }
    final String fault =
        ("TLS 1.2 cannot work on the %s port, since no usable cipher suite fits the type of its"
                + " key; add an ECDHE_RSA suite for an RSA key, or else an ECDHE_ECDSA suite:"
                + " cipher-suites=%s")
            .formatted(kind, settings.cipherSuites());
    if (!settings.protocols().contains("TLSv1.3")) {
      throw new GeneralSecurityException(fault);
    }
    log.warn("{}", fault);
  }

  private static void warnOfExemption(String violation) {
    log.warn(
        "the limits of CAs are not enforced on the peer port, because this member's own certificate"
            + " breaks them; replace the peer certificates of all members while they run, and only"
            + " then restart them one by one: error={}",
        violation);
  }

  /**
   * Creates the first handler of a new connection.
   *
   * @param encrypted creates the handler that follows a handshake
   * @param plaintext creates the handler of connections without encryption; null to refuse them
   */
  public ChannelHandler newHandler(
      Supplier<ChannelHandler> encrypted, @Nullable Supplier<ChannelHandler> plaintext) {
    return new FirstRecord(this, encrypted, plaintext);
  }

  Attempt newAttempt(Channel channel) {
    return new Attempt(channel, open);
  }

  /** Returns the number of handshakes in progress. */
  int handshakes() {
    return open.count();
  }

  SslHandler newSslHandler(Channel channel) {
    final SslHandler handler =
        context
            .get()
            .ssl()
            .newHandler(
                channel.alloc(), task -> threads.handshakes().execute(ifOpen(channel, task)));
    handler.setHandshakeTimeoutMillis(0); // The attempt has its own deadline.
    return handler;
  }

  /** Skips the work for connections that were closed while it was waiting. */
  private static Runnable ifOpen(Channel channel, Runnable task) {
    return () -> {
      if (channel.isOpen()) {
        task.run();
      }
    };
  }

  ChannelHandler handshake(Attempt attempt, Supplier<ChannelHandler> next) {
    return new Handshake(new Incoming(attempt), next);
  }

  /** Ends the attempt of a connection that was accepted from the network. */
  private final class Incoming implements Handshake.Outcome {
    private final Attempt attempt;

    Incoming(Attempt attempt) {
      this.attempt = attempt;
    }

    @Override
    public void succeeded(Channel channel, SSLSession session, Runnable accept) {
      final X509Certificate[] chain = chain(session);
      final CertificateCheck callers = chain.length == 0 ? null : context.get().callers();
      try {
        if (callers != null) {
          callers.checkAgain(chain);
        }
      } catch (CertificateException e) {
        attempt.fail(HandshakeErrors.reason(e));
        return;
      }
      if (!checksAddress
          || chain.length == 0
          || !(channel.remoteAddress() instanceof InetSocketAddress caller)) {
        end(accept);
        return;
      }
      threads
          .background()
          .execute(
              ifOpen(
                  channel,
                  () -> {
                    final Optional<String> flaw = flaw(chain[0], caller); // May take long.
                    if (channel.isOpen()) {
                      channel
                          .eventLoop()
                          .execute(() -> flaw.ifPresentOrElse(attempt::fail, () -> end(accept)));
                    }
                  }));
    }

    private void end(Runnable accept) {
      if (attempt.end()) {
        accept.run();
      }
    }

    /** As in etcd, a caller that just disconnects is not logged: load balancers do that often. */
    @Override
    public void failed(ChannelHandlerContext context, Throwable cause) {
      if ((cause instanceof SSLException || cause instanceof DecoderException)
          && !HandshakeErrors.isAbandoned(cause)) {
        attempt.fail(HandshakeErrors.reason(cause));
      } else {
        attempt.end();
      }
    }

    @Override
    public void closed() {
      attempt.end();
    }
  }

  private static Optional<String> flaw(X509Certificate certificate, InetSocketAddress caller) {
    try {
      return AddressCheck.flaw(HostNames.of(certificate), caller.getAddress());
    } catch (RuntimeException e) {
      return Optional.of("tls: malformed names in the certificate");
    }
  }

  private static X509Certificate[] chain(SSLSession session) {
    try {
      final Certificate[] chain = session.getPeerCertificates();
      return Arrays.copyOf(chain, chain.length, X509Certificate[].class);
    } catch (SSLPeerUnverifiedException e) {
      return new X509Certificate[0]; // The caller was not asked for one.
    }
  }
}
