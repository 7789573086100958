package io.cornerstone.it.jvm;

import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

final class Instances {
  private Instances() {}

  /** Starts the instance of a self-forming cluster that has one of these addresses. */
  static ClusterInstance start(List<String> addresses, int index, Path folder) {
    URI own = URI.create("http://" + addresses.get(index));
    return ClusterInstance.start(
        JoinConfig.of(String.join(",", addresses)),
        ServerConfig.singleMember(folder.resolve("instance-" + index))
            .withListeners(ListenerConfig.DEFAULT.withPeerUrls(List.of(own))));
  }
}
