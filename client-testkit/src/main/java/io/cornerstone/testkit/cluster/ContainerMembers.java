package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.container.ContainerEngine;
import io.cornerstone.testkit.host.Cleanup;
import io.cornerstone.testkit.host.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The members of a cluster that run in containers, which find each other by name in one network.
 */
final class ContainerMembers implements MemberGroup {
  private static final int START_ATTEMPTS = 5;

  private final ContainerEngine engine;
  private final String image;
  private final TestClusterConfig config;
  private final String network;
  private final List<ContainerMember> members = new ArrayList<>(); // All that were ever created.

  /** Creates the members without starting them. */
  private ContainerMembers(TestClusterConfig config, Backend.Container backend) {
    this.engine = ContainerEngine.ofMachine();
    this.image = backend.image();
    this.config = config;
    if (backend.mayPull()) {
      engine.pull(image);
    }
    this.network = engine.createNetwork();
    for (int i = 1; i <= config.members(); i++) {
      create();
    }
  }

  /** Starts the members, and waits until they serve clients. */
  static ContainerMembers start(TestClusterConfig config, Backend.Container backend) {
    for (int attempt = 1; ; attempt++) {
      ContainerMembers group = new ContainerMembers(config, backend);
      try {
        Map<String, String> founders = new TreeMap<>();
        group.members.forEach(member -> founders.put(member.name(), member.peerUrl()));
        group.members.forEach(member -> member.found(founders));
        group.members.forEach(ContainerMember::awaitReady);
        return group;
      } catch (RuntimeException e) {
        group.close();
        // Another process may take a port before the engine has bound it.
        if (attempt == START_ATTEMPTS || !isPortInUse(e)) {
          throw e;
        }
      }
    }
  }

  private static boolean isPortInUse(RuntimeException failure) {
    String message = String.valueOf(failure.getMessage());
    return message.contains("already in use") || message.contains("already allocated");
  }

  @Override
  public List<ContainerMember> members() {
    return List.copyOf(members);
  }

  @Override
  public ContainerMember create() {
    String newName = "m" + (members.size() + 1);
    int port = config.clientPortOf(newName).orElseGet(Ports::free);
    ContainerMember member =
        new ContainerMember(
            newName,
            "http://" + engine.host() + ":" + port,
            (name, arguments) -> {
              List<String> all = new ArrayList<>(arguments);
              all.addAll(config.programFlags());
              return engine.create(
                  new ContainerEngine.Request(
                      image, network, name, ContainerMember.CLIENT_PORT, port, all));
            });
    members.add(member);
    return member;
  }

  /** Removes the containers and their network. Idempotent. */
  @Override
  public void close() {
    Cleanup.forAll(members, ContainerMember::deleteData);
    engine.removeNetwork(network);
  }
}
