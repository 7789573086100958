package io.cornerstone.server.boot.firststart;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.datadir.InitialCluster;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Determines the initial members of a new cluster from the configuration. */
public final class FoundingPlan {
  private FoundingPlan() {}

  /** Without initial members in the configuration, this member is the only one. */
  static InitialCluster of(ServerConfig config, List<URI> boundPeerUrls) {
    final Map<String, List<String>> founders = new TreeMap<>();
    if (config.cluster().initialMembers().isEmpty()) {
      founders.put(config.name(), texts(peerUrls(config, boundPeerUrls)));
    } else {
      config.cluster().initialMembers().forEach((name, urls) -> founders.put(name, texts(urls)));
    }
    try {
      return InitialCluster.of(config.name(), founders, config.cluster().token());
    } catch (IllegalArgumentException e) {
      throw new ServerStartException("initial members: " + e.getMessage(), e);
    }
  }

  /** Returns the URLs that this member advertises to the other members. */
  public static List<URI> peerUrls(ServerConfig config, List<URI> boundPeerUrls) {
    final List<URI> own = config.cluster().initialMembers().get(config.name());
    if (own != null) {
      return own;
    }
    return config.listeners().advertisedPeerUrls().isEmpty()
        ? boundPeerUrls
        : config.listeners().advertisedPeerUrls();
  }

  public static List<String> texts(List<URI> urls) {
    return urls.stream().map(URI::toString).toList();
  }
}
