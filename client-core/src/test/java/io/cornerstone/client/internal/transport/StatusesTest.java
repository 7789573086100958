package io.cornerstone.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.protocol.StatusCode;
import io.grpc.Status;
import java.io.IOException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class StatusesTest {
  private static final Address PLAIN = EndpointSpec.parseAddress("http://127.0.0.1:1");
  private static final Address TLS = EndpointSpec.parseAddress("https://127.0.0.1:1");

  @Test
  void explainsFailedHandshakes() {
    assertThat(text(TLS, new CertificateExpiredException("NotAfter: yesterday")))
        .contains("has expired", "yesterday");
    assertThat(text(TLS, new SSLException("Received fatal alert: certificate_required")))
        .contains("requires a client certificate");
    assertThat(text(TLS, new SSLException("TLSV1_ALERT_NO_APPLICATION_PROTOCOL")))
        .contains("only HTTP/1");
    assertThat(text(TLS, new SSLException("no shared cipher")))
        .isEqualTo("the TLS handshake failed: no shared cipher");
    String noSettings = "First received frame was not SETTINGS. Hex dump for first 5 bytes: ";
    assertThat(text(PLAIN, new IOException(noSettings + "1503030002"))).contains("use https://");
    assertThat(text(PLAIN, new IOException(noSettings + "5353482d32"))).contains("check the port");
  }

  @Test
  void guessesAPortWithoutTlsOnlyForAnEndpointThatHasNeverWorked() {
    Status closed = Status.UNAVAILABLE.withDescription("Connection closed; [TlsHandler#0]");

    assertThat(ConnectFailures.explain(TLS, false, closed).orElseThrow()).endsWith("use http://");
    assertThat(ConnectFailures.explain(TLS, true, closed))
        .hasValue("the server closed the connection during the TLS handshake");
  }

  @Test
  void reportsAnUnknownCauseWithoutThePipeline() {
    assertThat(text(TLS, new IOException("No route to host")))
        .isEqualTo("io exception: No route to host");
  }

  private static String text(Address address, Throwable cause) {
    Status status = Status.UNAVAILABLE.withDescription("io exception\nChannel Pipeline: [a, b]");
    return Statuses.failure(address, false, status.withCause(cause)).text();
  }

  /** Caches, watchers and locks end permanently when a call fails with CANCELLED. */
  @Test
  void reportsACancellationByTheServerAsUnavailable() {
    Status reset =
        Status.CANCELLED.withDescription("RST_STREAM closed stream. HTTP/2 error code: CANCEL");
    assertThat(Statuses.failure(PLAIN, true, reset).code()).isEqualTo(StatusCode.UNAVAILABLE);
  }
}
