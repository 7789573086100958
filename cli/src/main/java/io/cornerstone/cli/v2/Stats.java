package io.cornerstone.cli.v2;

import com.google.gson.JsonObject;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.raft.RaftStatus;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The content of {@code /v2/stats}. Fields that the server does not measure are 0. Thread-safe. */
final class Stats {
  private static final List<String> OPERATIONS =
      List.of("gets", "sets", "delete", "update", "create", "compareAndSwap", "compareAndDelete");
  private static final String EXPIRED = "expireCount";

  private final HttpExtension.Host host;
  private final String name;
  private final Clock clock;
  private final long startMillis;
  private final Map<String, Long> counts = new ConcurrentHashMap<>();
  private volatile Leader leader;

  private record Leader(long id, long sinceMillis) {}

  Stats(HttpExtension.Host host, String name, Clock clock) {
    this.host = host;
    this.name = name;
    this.clock = clock;
    this.startMillis = clock.wallMillis();
    this.leader = new Leader(0, startMillis);
  }

  /** Returns the result of an operation after it was counted. */
  <T> CompletableFuture<T> counted(String operation, CompletableFuture<T> result) {
    return result.whenComplete((done, failure) ->
        counts.merge(operation + (failure == null ? "Success" : "Fail"), 1L, Long::sum));
  }

  void expired() {
    counts.merge(EXPIRED, 1L, Long::sum);
  }

  /** Notes the time if the leader has changed. */
  void observeLeader() {
    long id = host.member().raftStatus().leader();
    if (id != leader.id()) {
      leader = new Leader(id, clock.wallMillis());
    }
  }

  JsonObject store(int watchers) {
    JsonObject json = new JsonObject();
    for (String operation : OPERATIONS) {
      for (String counter : List.of(operation + "Success", operation + "Fail")) {
        json.addProperty(counter, counts.getOrDefault(counter, 0L));
      }
    }
    json.addProperty(EXPIRED, counts.getOrDefault(EXPIRED, 0L));
    json.addProperty("watchers", watchers);
    return json;
  }

  JsonObject self() {
    observeLeader();
    Leader known = leader;
    JsonObject info = new JsonObject();
    info.addProperty("leader", Long.toHexString(known.id()));
    info.addProperty(
        "uptime", BigDecimal.valueOf(clock.wallMillis() - known.sinceMillis(), 3) + "s");
    info.addProperty("startTime", Instant.ofEpochMilli(known.sinceMillis()).toString());
    RaftStatus status = host.member().raftStatus();
    JsonObject json = new JsonObject();
    json.addProperty("name", name);
    json.addProperty("id", Long.toHexString(status.memberId()));
    json.addProperty(
        "state",
        switch (status.role()) {
          case LEADER -> "StateLeader";
          case FOLLOWER -> "StateFollower";
          case CANDIDATE -> "StateCandidate";
          case PRE_CANDIDATE -> "StatePreCandidate";
        });
    json.addProperty("startTime", Instant.ofEpochMilli(startMillis).toString());
    json.add("leaderInfo", info);
    json.addProperty("recvAppendRequestCnt", 0);
    json.addProperty("sendAppendRequestCnt", 0);
    return json;
  }

  /** Returns the leader's view of the other members; empty if this member does not lead. */
  Optional<JsonObject> followers() {
    RaftStatus status = host.member().raftStatus();
    if (status.leader() != status.memberId()) {
      return Optional.empty();
    }
    String metrics = host.metrics().get();
    JsonObject followers = new JsonObject();
    for (Member member : host.member().members()) {
      if (member.getID() != status.memberId()) {
        String id = Long.toHexString(member.getID());
        followers.add(id, follower(metrics, id));
      }
    }
    JsonObject json = new JsonObject();
    json.addProperty("leader", Long.toHexString(status.memberId()));
    json.add("followers", followers);
    return Optional.of(json);
  }

  private static JsonObject follower(String metrics, String id) {
    long pings = (long) metric(metrics, "round_trip_time_seconds_count", id);
    double averageMillis =
        1000 * metric(metrics, "round_trip_time_seconds_sum", id) / Math.max(1, pings);
    JsonObject latency = new JsonObject();
    latency.addProperty("current", averageMillis);
    latency.addProperty("average", averageMillis);
    List.of("standardDeviation", "minimum", "maximum")
        .forEach(field -> latency.addProperty(field, 0));
    JsonObject counts = new JsonObject();
    counts.addProperty("fail", (long) metric(metrics, "sent_failures_total", id));
    counts.addProperty("success", pings);
    JsonObject json = new JsonObject();
    json.add("latency", latency);
    json.add("counts", counts);
    return json;
  }

  private static double metric(String metrics, String name, String id) {
    String start = "etcd_network_peer_" + name + "{To=\"" + id + "\"} ";
    return metrics
        .lines()
        .filter(line -> line.startsWith(start))
        .mapToDouble(line -> Double.parseDouble(line.substring(start.length())))
        .sum();
  }
}
