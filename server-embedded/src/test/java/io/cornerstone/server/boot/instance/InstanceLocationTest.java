package io.cornerstone.server.boot.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.autopilot.cluster.Location;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceLocationTest {
  private static final JoinConfig JOIN = JoinConfig.of("peers:2380");

  @TempDir private Path directory;

  private Location at(JoinConfig join, String address) {
    return InstanceLocation.of(
        join, URI.create("https://" + address + ":2380"), directory.resolve("boot_id"));
  }

  @Test
  void containersOnOneKernelShareAHostUnlessItIsSet() throws IOException {
    Files.writeString(directory.resolve("boot_id"), "1234-abcd\n");

    assertThat(at(JOIN, "10.0.0.1"))
        .isEqualTo(new Location("1234-abcd", "", false))
        .isEqualTo(at(JOIN.withHost("").withZone(" "), "10.0.0.2"));
    assertThat(at(JOIN.withHost("node").withZone("east"), "10.0.0.1"))
        .isEqualTo(new Location("node", "east", false));
    assertThat(at(JOIN, "127.0.0.2")).isEqualTo(new Location("127.0.0.2", "", true));
    assertThat(at(JOIN, "[::1]").isLoopback()).isTrue();
  }

  @Test
  void withoutABootIdTheAddressIsTheHost() {
    assertThat(at(JOIN, "10.0.0.1").host()).isEqualTo("10.0.0.1");
  }
}
