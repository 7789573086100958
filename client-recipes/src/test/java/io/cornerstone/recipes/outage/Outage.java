package io.cornerstone.recipes.outage;

import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.World;
import java.util.List;

/** The ways in which the instances of an application lose a cluster of three members. */
enum Outage {
  ALL_MEMBERS_DOWN,
  NO_QUORUM,
  INSTANCE_CUT_OFF,
  DOWN_AT_THE_START;

  /** Begins the outage, which {@link World#heal} ends. */
  void begin(World world, SimulatedCluster cluster, List<SimulatedProcess> instances) {
    List<SimulatedMember> members = cluster.members();
    switch (this) {
      case ALL_MEMBERS_DOWN, DOWN_AT_THE_START -> members.forEach(SimulatedMember::kill);
      case NO_QUORUM -> {
        SimulatedMember spared = members.get(world.random().nextInt(members.size()));
        members.stream().filter(one -> !one.equals(spared)).forEach(SimulatedMember::kill);
      }
      case INSTANCE_CUT_OFF -> instances.forEach(world::isolate);
    }
  }
}
