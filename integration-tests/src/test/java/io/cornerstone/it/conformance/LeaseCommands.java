package io.cornerstone.it.conformance;

import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.LeaseLeasesRequest;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.LeaseStatus;
import io.cornerstone.protocol.wire.LeaseTimeToLiveRequest;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Commands for the Lease service. */
final class LeaseCommands {
  private LeaseCommands() {}

  static List<String> run(Target.Running target, Words words, Show show) {
    LeaseGrpc.LeaseBlockingStub lease = LeaseGrpc.newBlockingStub(target.channel());
    return switch (words.command()) {
      case "grant" -> {
        var response =
            lease.leaseGrant(
                LeaseGrantRequest.newBuilder()
                    .setTTL(words.number(1))
                    .setID(words.numberOption("id"))
                    .build());
        yield List.of(
            "grant "
                + show.header(response.hasHeader(), response.getHeader())
                + " id="
                + (words.has("id") ? "" + response.getID() : response.getID() > 0 ? "#" : "bad")
                + " ttl="
                + response.getTTL()
                + response.getError());
      }
      case "revoke" -> {
        var response =
            lease.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(words.number(1)).build());
        yield List.of("revoke " + show.header(response.hasHeader(), response.getHeader()));
      }
      case "ttl" ->
          timeToLive(
              lease.leaseTimeToLive(
                  LeaseTimeToLiveRequest.newBuilder()
                      .setID(words.number(1))
                      .setKeys(words.has("-keys"))
                      .build()),
              show);
      case "leases" -> {
        var response = lease.leaseLeases(LeaseLeasesRequest.getDefaultInstance());
        yield List.of(
            "leases "
                + show.header(response.hasHeader(), response.getHeader())
                + " "
                + response.getLeasesList().stream().map(LeaseStatus::getID).sorted().toList());
      }
      case "keepalive" -> keepAlive(target, words, show);
      case "keepalive-refused" -> refusedKeepAlive(target, words);
      default -> throw new IllegalArgumentException("no such command: " + words);
    };
  }

  /**
   * Replaces the remaining TTL, which depends on the time that has passed, by {@code ~} and the
   * granted one if it is plausible.
   */
  private static List<String> timeToLive(LeaseTimeToLiveResponse response, Show show) {
    long left = response.getTTL();
    long granted = response.getGrantedTTL();
    boolean young = left <= granted && left >= granted - 5 - show.ageSeconds() && left >= 0;
    List<String> keys = new ArrayList<>();
    response.getKeysList().forEach(key -> keys.add(Show.bytes(key)));
    keys.sort(Comparator.naturalOrder()); // etcd does not guarantee an order.
    return List.of(
        "ttl "
            + show.header(response.hasHeader(), response.getHeader())
            + " id="
            + response.getID()
            + " left="
            + (young && granted > 0 ? "~" + granted : Long.toString(left))
            + " granted="
            + granted
            + " keys="
            + keys);
  }

  /** Returns how a stream ends on which a lease cannot be renewed. */
  private static List<String> refusedKeepAlive(Target.Running target, Words words) {
    Received<LeaseKeepAliveResponse> answers = new Received<>();
    var requests = LeaseGrpc.newStub(target.channel()).leaseKeepAlive(answers);
    requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(words.number(1)).build());
    return List.of(answers.end());
  }

  private static List<String> keepAlive(Target.Running target, Words words, Show show) {
    Received<LeaseKeepAliveResponse> answers = new Received<>();
    var requests = LeaseGrpc.newStub(target.channel()).leaseKeepAlive(answers);
    List<String> lines = new ArrayList<>();
    for (int i = 1; i <= words.count(); i++) {
      requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(words.number(i)).build());
      LeaseKeepAliveResponse answer = answers.next();
      lines.add(
          "keepalive "
              + show.header(answer.hasHeader(), answer.getHeader())
              + " id="
              + answer.getID()
              + " ttl="
              + answer.getTTL());
    }
    requests.onCompleted();
    lines.add(answers.end());
    return lines;
  }
}
