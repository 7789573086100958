package io.cornerstone.server.boot.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.net.SrvRecord;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.instance.SeedLookup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an instance tells its operator at the start. */
class StartAdviceIT extends RunningInstances {
  private static final String SECRET = "0123456789abcdef";
  private static final SeedLookup.Resolver LOOPBACK =
      new SeedLookup.Resolver() {
        @Override
        public List<InetAddress> addresses(String host) {
          return List.of(InetAddress.getLoopbackAddress());
        }

        @Override
        public List<SrvRecord> services(String name) {
          return List.of();
        }
      };

  @Test
  void theAdviceForAnEmptyInstanceFileKeepsTheData(@TempDir Path directory) throws IOException {
    final ServerConfig config =
        ServerConfig.DEFAULT
            .withRaft(FAST)
            .withStorage(StorageConfig.DEFAULT.withDataDir(directory));
    final Instance first = add(join(1), config, new HookedDisk());
    put(first, "before");
    first.run().kill();
    Files.write(directory.resolve("instance"), new byte[0]);

    assertThatThrownBy(() -> InstanceRun.start(join(1), config))
        .hasMessageContainingAll("move the data directory away", "delete only this file");
    Files.delete(directory.resolve("instance"));

    assertThat(count(add(join(1), config, new HookedDisk()), "before")).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"peers:PORT", "srv://peers"})
  void aDnsNameNeedsAClusterName(String address, @TempDir Path directory) {
    assertRefused(
        at(address),
        listening().withStorage(StorageConfig.DEFAULT.withDataDir(directory)),
        "JoinConfig.withClusterName");

    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"peers:PORT", "srv://peers"})
  void onlyLoopbackNeedsNoDataDirectory(String address) {
    final JoinConfig join = at(address);

    assertRefused(join.withClusterName("shop"), listening(), "StorageConfig.withDataDir");
    assertRefused(join, listening(), "JoinConfig.withClusterName", "StorageConfig.withDataDir");
    InstanceRun.start(at("localhost:PORT"), listening(), LOOPBACK).kill();
  }

  @Test
  void aClusterKeepsItsDataUnderAnotherName(@TempDir Path directory) {
    final IntFunction<ServerConfig> kept =
        number -> ServerConfig.singleMember(directory.resolve("d" + number % 2)).withRaft(FAST);
    start(2, join(2).withClusterName("shop"), kept);
    put(all.get(0), "before");
    all.forEach(one -> one.run().kill());

    start(2, join(2).withClusterName("store"), kept);

    assertThat(count(all.get(2), "before")).isOne();
  }

  private JoinConfig at(String address) {
    return JoinConfig.of(address.replace("PORT", ports.get(0).toString())).withSecret(SECRET);
  }

  private ServerConfig listening() {
    final URI url = URI.create("https://127.0.0.1:" + ports.get(0));
    return ServerConfig.DEFAULT.withListeners(ListenerConfig.DEFAULT.withPeerUrls(List.of(url)));
  }

  private static void assertRefused(JoinConfig join, ServerConfig config, String... settings) {
    assertThatThrownBy(() -> InstanceRun.start(join, config, LOOPBACK).kill())
        .isInstanceOf(ServerStartException.class)
        .hasMessageContainingAll(settings);
  }
}
