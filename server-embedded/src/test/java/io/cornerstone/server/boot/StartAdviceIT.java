package io.cornerstone.server.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.input.SrvRecord;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.instance.SeedLookup;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an instance tells its operator at the start. */
class StartAdviceIT extends RunningInstances {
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

  @Test
  void onlyADnsNameWithoutAClusterNameWarns() {
    final JoinConfig byName = JoinConfig.of("peers:" + ports.get(0)).withSecret("0123456789abcdef");

    assertThat(adviceOnNames(byName)).singleElement().asString().startsWith("WARN");
    assertThat(adviceOnNames(byName.withClusterName("shop"))).isEmpty();
    assertThat(adviceOnNames(join(3))).isEmpty();
  }

  private static List<String> adviceOnNames(JoinConfig join) {
    final List<String> lines = new CopyOnWriteArrayList<>();
    final ServerLog.Sink before = ServerLog.copyTo((level, line, cause) -> lines.add(level + line));
    try {
      InstanceRun.start(join, ServerConfig.DEFAULT, LOOPBACK).kill();
    } finally {
      ServerLog.copyTo(before);
    }
    return lines.stream().filter(line -> line.contains("--cluster-name")).toList();
  }
}
