package io.cornerstone.cli.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Discovery through a registry in another cluster. */
class RegistryDiscoveryIT {
  private static final long TIMEOUT_SECONDS = 20;

  private static EmbeddedServer registry;

  @BeforeAll
  static void start() throws Exception {
    registry = EmbeddedServer.start(ServerConfig.DEFAULT);
    registry.ready().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @AfterAll
  static void stop() {
    registry.close();
  }

  private static String join(String token, long id, String member) throws IOException {
    return join(token, List.of(registry.clientUrls().get(0).toString()), id, member);
  }

  private static String join(String token, List<String> endpoints, long id, String member)
      throws IOException {
    return new RegistryDiscovery(length -> LockSupport.parkNanos(1_000_000))
        .join(RegistrySettings.of(endpoints, token), id, member);
  }

  private static void put(String key, String value) {
    URI url = registry.clientUrls().get(0);
    ManagedChannel channel =
        Grpc.newChannelBuilder(url.getAuthority(), InsecureChannelCredentials.create()).build();
    try {
      KVGrpc.newBlockingStub(channel)
          .put(
              PutRequest.newBuilder()
                  .setKey(ByteString.copyFromUtf8(key))
                  .setValue(ByteString.copyFromUtf8(value))
                  .build());
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void theFirstMembersFormTheClusterAndTheNextIsRejected() throws Exception {
    put("/_etcd/registry/three/_config/size", "3");
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      List<Callable<String>> joins = new ArrayList<>();
      for (int i = 1; i <= 3; i++) {
        int id = i;
        joins.add(() -> join("three", id, "m" + id + "=http://127.0.0.1:" + id));
      }
      for (Future<String> cluster : threads.invokeAll(joins, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        assertThat(cluster.get().split(","))
            .containsExactlyInAnyOrder(
                "m1=http://127.0.0.1:1", "m2=http://127.0.0.1:2", "m3=http://127.0.0.1:3");
      }
    } finally {
      threads.shutdownNow();
    }
    assertThatThrownBy(() -> join("three", 4, "m4=http://127.0.0.1:4"))
        .isInstanceOf(IOException.class)
        .hasMessage("discovery: cluster is full");
    assertThat(join("three", 2, "m2=http://127.0.0.1:2"))
        .as("a member that registers again")
        .contains("m3=");
  }

  @Test
  void aMissingOrInvalidSizeFailsWithEtcdsMessage() {
    assertThatThrownBy(() -> join("unknown", 1, "m=http://127.0.0.1:1"))
        .hasMessage("discovery: size key not found");
    for (String size : List.of("0", "-1", "three", "", "99999999999")) {
      put("/_etcd/registry/bad/_config/size", size);
      assertThatThrownBy(() -> join("bad", 1, "m=http://127.0.0.1:1"))
          .as(size)
          .hasMessage("discovery: size key is bad");
    }
  }

  @Test
  void skipsInvalidEntries() throws IOException {
    put("/_etcd/registry/one/_config/size", "1");
    put("/_etcd/registry/one/members/77", "nonsense");
    assertThat(join("one", 255, "m=http://127.0.0.1:1")).isEqualTo("m=http://127.0.0.1:1");
  }

  @Test
  void skipsAnEndpointThatDoesNotAnswer() throws IOException {
    put("/_etcd/registry/second/_config/size", "1");
    List<String> endpoints =
        List.of("http://127.0.0.1:1", registry.clientUrls().get(0).getAuthority());
    assertThat(join("second", endpoints, 1, "m=http://127.0.0.1:1"))
        .isEqualTo("m=http://127.0.0.1:1");
  }

  @Test
  void retriesWithGrowingPauses() {
    List<Duration> pauses = new CopyOnWriteArrayList<>();
    RegistryDiscovery discovery =
        new RegistryDiscovery(length -> {
          pauses.add(length);
          if (pauses.size() == 7) {
            throw new IllegalStateException("enough");
          }
        });
    RegistrySettings settings = RegistrySettings.of(List.of("127.0.0.1:1"), "t");
    assertThatThrownBy(() -> discovery.join(settings, 1, "m=http://127.0.0.1:1"))
        .hasMessage("enough");
    assertThat(pauses.stream().map(Duration::toSeconds))
        .containsExactly(1L, 2L, 4L, 8L, 16L, 30L, 30L);
  }
}
