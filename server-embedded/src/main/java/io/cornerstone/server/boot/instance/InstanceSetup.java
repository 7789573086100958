package io.cornerstone.server.boot.instance;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.instance.InstanceFiles;
import io.cornerstone.server.metrics.InstanceMetrics;
import io.grpc.ChannelCredentials;

/**
 * What an instance keeps when it replaces its {@link InstanceParts}.
 *
 * @param config completed with the peer URL and the data directory
 * @param peerTls for calls to the other instances
 */
record InstanceSetup(
    JoinConfig join,
    InstancePlan plan,
    ServerConfig config,
    InstanceFiles files,
    ChannelCredentials peerTls,
    InstanceClients clients,
    InstanceMetrics metrics) {
  String peerUrl() {
    return config.listeners().advertisedPeerUrls().get(0).toString();
  }
}
