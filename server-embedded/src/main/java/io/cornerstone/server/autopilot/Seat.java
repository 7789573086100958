package io.cornerstone.server.autopilot;

import java.util.List;

/** A member as the cluster has registered it. */
public record Seat(
    long id, String name, List<String> peerUrls, List<String> clientUrls, boolean isLearner) {
  public Seat {
    peerUrls = List.copyOf(peerUrls);
    clientUrls = List.copyOf(clientUrls);
  }

  static boolean contains(List<Seat> seats, long id) {
    return seats.stream().anyMatch(seat -> seat.id() == id);
  }

  static List<Seat> voters(List<Seat> seats) {
    return seats.stream().filter(seat -> !seat.isLearner()).toList();
  }
}
