package io.cornerstone.server.boot.firststart;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import java.net.URI;
import java.util.List;
import java.util.Set;

/** Checks settings that depend on each other across the groups of a configuration. */
public final class ClusterCheck {
  private ClusterCheck() {}

  /**
   * Checks that the initial members, if there are any, include this member with the peer URLs that
   * it advertises, and that no other member has to agree on a revision from the clock.
   *
   * @throws ServerStartException if they do not
   */
  public static void check(ServerConfig config) {
    if (config.cluster().hasRevisionFromClock()
        && (config.cluster().joinsExisting() || config.cluster().initialMembers().size() > 1)) {
      throw new ServerStartException(
          "revisionFromClock needs a new cluster of one member; for several, use ClusterInstance");
    }
    if (config.cluster().initialMembers().isEmpty()) {
      return;
    }
    final List<URI> own = config.cluster().initialMembers().get(config.name());
    if (own == null) {
      throw new ServerStartException("initialMembers has no member named " + config.name());
    }
    final List<URI> advertised = config.listeners().advertisedPeerUrls();
    if (!advertised.isEmpty() && !Set.copyOf(advertised).equals(Set.copyOf(own))) {
      throw new ServerStartException(
          "initialMembers has %s for %s, but advertisedPeerUrls is %s"
              .formatted(own, config.name(), advertised));
    }
  }
}
