package io.cornerstone.server.boot.firststart;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.server.ClusterConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterCheckTest {
  private static final List<URI> ONE = List.of(URI.create("http://a:1"));
  private static final List<URI> OTHER = List.of(URI.create("http://a:2"));

  @Test
  void acceptsTheDefaults() {
    ClusterCheck.check(ServerConfig.DEFAULT);
  }

  @Test
  void acceptsAnInitialMemberWithItsAdvertisedUrls() {
    ClusterCheck.check(withMember("default", ONE));
    ClusterCheck.check(
        withMember("default", ONE)
            .withListeners(ListenerConfig.DEFAULT.withAdvertisedPeerUrls(ONE)));
  }

  @Test
  void refusesInitialMembersWithoutThisMember() {
    refused(withMember("other", ONE), "no member named default");
  }

  @Test
  void refusesInitialMembersWithOtherUrlsOfThisMember() {
    refused(
        withMember("default", ONE)
            .withListeners(ListenerConfig.DEFAULT.withAdvertisedPeerUrls(OTHER)),
        "advertisedPeerUrls is [http://a:2]");
  }

  private static ServerConfig withMember(String name, List<URI> urls) {
    return ServerConfig.DEFAULT.withCluster(
        ClusterConfig.DEFAULT.withInitialMembers(Map.of(name, urls)));
  }

  private static void refused(ServerConfig config, String reason) {
    assertThatThrownBy(() -> ClusterCheck.check(config))
        .isInstanceOf(ServerStartException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("\n");
  }
}
