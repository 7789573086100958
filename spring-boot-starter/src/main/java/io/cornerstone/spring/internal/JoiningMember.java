package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import java.util.List;

/** One instance of a cluster that the application's instances form themselves. */
final class JoiningMember implements EmbeddedMember {
  private final ClusterInstance instance;
  private final List<String> addresses;

  JoiningMember(JoinConfig join, ServerConfig server) {
    this.instance = ClusterInstance.start(join, server);
    this.addresses = join.addresses();
  }

  /** The peer addresses, which only name the cluster in messages: its client finds the voters. */
  @Override
  public List<String> getEndpoints() {
    return addresses;
  }

  @Override
  public Client newClient(ClientConfig config) {
    return instance.newClient(config);
  }

  @Override
  public boolean isReady() {
    return instance.isReady();
  }

  @Override
  public void stop() {
    instance.close();
  }
}
