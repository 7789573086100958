package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.FreePorts;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import io.grpc.netty.shaded.io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The readiness notification, with a socket of the test in the place of systemd. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
class SystemdIT {
  @TempDir private Path directory;
  private Socket socket;

  @BeforeEach
  void open() {
    Epoll.ensureAvailability();
    socket = Socket.newSocketDomainDgram();
  }

  @AfterEach
  void close() throws IOException {
    socket.close();
  }

  @ParameterizedTest
  @CsvSource({
    MainProcess.MEMBER + ", ready to serve client requests, false",
    MainProcess.INSTANCE + ", instance is ready, false",
    MainProcess.GATEWAY + ", ready to proxy client requests, true",
    MainProcess.PROXY + ", started gRPC proxy, false",
  })
  void eachServiceReportsOnceThatItIsReady(String line, String ready, boolean isAbstract)
      throws Exception {
    try (MainProcess service = new MainProcess(directory, line, listen(isAbstract))) {
      service.awaitOutput(ready);
      assertThat(awaitMessage()).as(service.output()).isEqualTo("READY=1");
      assertThat(service.stop()).isZero();
      assertThat(poll()).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void aMemberWithoutAQuorumIsNotReady() throws Exception {
    String cluster = " --initial-cluster=default=http://PEER,b=http://127.0.0.1:" + FreePorts.one();
    try (MainProcess member =
        new MainProcess(directory, MainProcess.MEMBER + cluster, listen(false))) {
      member.awaitOutput("waits until a quorum");
      assertThat(member.stop()).isZero();
      assertThat(poll()).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void theEmbeddedServerThatTrainsTheArchiveSendsNothing() throws Exception {
    try (MainProcess training = new MainProcess(directory, "rehearse", listen(false))) {
      assertThat(training.awaitExit()).isZero();
      assertThat(poll()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, FileNotFoundException", "true, UnsatisfiedLinkError"})
  void aFailureIsOnlyLogged(boolean lacksLibrary, String cause) throws Exception {
    Map<String, String> variables =
        Map.of("NOTIFY_SOCKET", directory.resolve("missing").toString());
    String flag = "-Dio.grpc.netty.shaded.io.netty.transport.noNative=" + lacksLibrary;
    try (MainProcess gateway = new MainProcess(directory, MainProcess.GATEWAY, variables, flag)) {
      gateway.awaitOutput("NOTIFY_SOCKET");
      assertThat(gateway.stop()).isZero();
      assertThat(gateway.output()).contains(cause).doesNotContain("Exception in thread");
    }
  }

  private Map<String, String> listen(boolean isAbstract) throws IOException {
    Path name = directory.resolve("notify");
    socket.bind(new DomainSocketAddress((isAbstract ? "\0" : "") + name));
    return Map.of("NOTIFY_SOCKET", (isAbstract ? "@" : "") + name);
  }

  private String awaitMessage() throws IOException, InterruptedException {
    String message = poll();
    for (int i = 0; i < 1000 && message.isEmpty(); i++) {
      TimeUnit.MILLISECONDS.sleep(20);
      message = poll();
    }
    return message;
  }

  /** Returns the next datagram; empty if there is none. */
  private String poll() throws IOException {
    ByteBuffer buffer = ByteBuffer.allocateDirect(100);
    return US_ASCII.decode(buffer.limit(socket.read(buffer, 0, buffer.capacity()))).toString();
  }
}
