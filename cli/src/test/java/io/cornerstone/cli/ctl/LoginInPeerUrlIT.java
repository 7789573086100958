package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer URL with a login never reaches the member list, which every user can read. */
@Timeout(60)
class LoginInPeerUrlIT {
  private EmbeddedServer server;
  private ServerSocket peer;

  @BeforeEach
  void start() throws IOException {
    peer = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    server = EmbeddedServer.start(ServerConfig.DEFAULT);
    server.ready().join();
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
    peer.close();
  }

  /** In the last form, the login itself reads as a host and a port. */
  @ParameterizedTest
  @ValueSource(strings = {"http://root:hush@PEER", "https://hush@PEER", "http://PEER?hush@PEER"})
  void theServerRefusesIt(String form) {
    List<String> urls = List.of(form.replace("PEER", "127.0.0.1:" + peer.getLocalPort()));
    try (Client client = server.newClient()) {
      Cluster cluster = client.cluster();
      assertRefused(cluster.memberAddLearner(urls));
      assertRefused(cluster.memberAdd(urls));
      assertRefused(cluster.memberUpdate(server.memberId(), urls));
      assertThat(cluster.memberList().join().members())
          .singleElement()
          .satisfies(member -> assertThat(member.peerUrls().toString()).doesNotContain("hush"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"member add b --learner", "member update 1"})
  void ctlNamesTheRemedy(String command) {
    CtlRun run =
        CtlRun.of(
            "%s --endpoints=%s --peer-urls=http://root:hush@127.0.0.1:%d"
                .formatted(command, server.clientUrls().get(0), peer.getLocalPort()));

    assertThat(run.exitCode()).isNotZero();
    assertThat(run.err()).contains("remove user:password@ from --peer-urls");
    assertThat(run.out() + run.err()).doesNotContain("hush");
  }

  private static void assertRefused(CompletableFuture<?> change) {
    assertThatThrownBy(change::join)
        .cause()
        .isInstanceOfSatisfying(
            EtcdException.class, e -> assertThat(e.error()).contains(EtcdError.MEMBER_BAD_URLS));
  }
}
