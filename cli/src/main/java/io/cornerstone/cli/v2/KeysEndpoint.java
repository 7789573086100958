package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import io.cornerstone.cli.v2.tree.Action;
import io.cornerstone.cli.v2.tree.Change;
import io.cornerstone.cli.v2.tree.Listing;
import io.cornerstone.cli.v2.tree.Tree;
import io.cornerstone.cli.v2.tree.V2Error;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.cli.v2.tree.Write;
import io.cornerstone.internal.text.Log;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.http.HttpCall;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** Serves {@code /v2/keys}, and removes expired nodes while this member leads. */
final class KeysEndpoint {
  private static final Log log = Log.of(KeysEndpoint.class);

  private final MemberApi member;
  private final Clock clock;
  private final Replies replies;
  private final Stats stats;
  private final Executor reader;
  private final WriteLoop writes;
  private final LongPolls polls;
  private final AtomicBoolean isExpiring = new AtomicBoolean();

  KeysEndpoint(HttpExtension.Host host, ServerConfig config, Clock clock, Stats stats) {
    this.member = host.member();
    this.clock = clock;
    this.replies = new Replies(member);
    this.stats = stats;
    this.reader = host.scheduler().serial("v2-read-" + config.name());
    Duration timeout = config.raft().electionTimeout().multipliedBy(2).plusSeconds(5);
    this.writes =
        new WriteLoop(host, clock, host.scheduler().serial("v2-write-" + config.name()), timeout);
    this.polls =
        new LongPolls(member, host.scheduler().serial("v2-watch-" + config.name()), replies);
  }

  /** Completes when the response has begun, and fails if the request is refused. */
  CompletableFuture<?> handle(HttpCall call, Caller caller) {
    KeysRequest request = KeysRequest.of(call);
    caller.checkRead(member.access());
    if (!request.isRead()) {
      return write(call, caller, request);
    }
    if (request.has("wait")) {
      return polls.add(call, caller, request);
    }
    CompletableFuture<?> current =
        request.has("quorum") ? member.read(true, () -> true) : CompletableFuture.allOf();
    return stats
        .counted("gets", current.thenApplyAsync(done -> read(request, caller), reader))
        .thenAccept(start -> respond(call, start));
  }

  LongPolls polls() {
    return polls;
  }

  /** Reports that the {@link Head} may have changed. Does not block. */
  void wake() {
    writes.wake();
    polls.wake();
  }

  /**
   * Starts to remove the nodes whose TTL has ended, if this member leads. An expiry is a write like
   * any other, so it is safe even if a former leader still runs it.
   */
  void expire() {
    RaftStatus status = member.raftStatus();
    if (status.leader() == status.memberId()
        && member.alarms().isEmpty()
        && isExpiring.compareAndSet(false, true)) {
      var _ =
          CompletableFuture.supplyAsync(this::due, reader)
              .thenCompose(this::remove)
              .whenComplete((count, failure) -> {
                isExpiring.set(false);
                if (failure != null) {
                  log.debug("v2 expiry postponed", failure);
                } else if (count > 0) {
                  expire();
                }
              });
    }
  }

  private List<Write> due() {
    try {
      return due(WriteLoop.BATCH_WRITES_MAX);
    } catch (ReadAllowance.ExceededException e) {
      return due(1); // A v3 client has written very long keys among the deadlines.
    }
  }

  private List<Write> due(int limit) {
    return StoreView.read(member, view -> new Tree(view).expiries(clock.wallMillis(), limit));
  }

  private CompletableFuture<Integer> remove(List<Write> due) {
    CompletableFuture<?>[] results =
        due.stream()
            .map(write ->
                writes
                    .submit(write, Caller.SERVER)
                    .thenAccept(change -> change.ifPresent(any -> stats.expired())))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(results).thenApply(done -> results.length);
  }

  private CompletableFuture<?> write(HttpCall call, Caller caller, KeysRequest request) {
    caller.checkWrite(member.access());
    Write write = request.write(clock.wallMillis());
    // A transaction holds the value twice and the previous value once. With this limit, every
    // value that was accepted can also be replaced.
    long bytesMax = member.limits().requestBytesMax() * 3L / 10;
    if (write.value().getBytes(UTF_8).length > bytesMax) {
      throw new V2Exception(V2Error.INVALID_FIELD, "the value exceeds " + bytesMax + " bytes");
    }
    String counter = write.action() == Action.SET ? "sets" : write.action().word();
    return stats
        .counted(counter, writes.submit(write, caller))
        .thenAccept(change -> respond(call, request, change.orElseThrow()));
  }

  private void respond(HttpCall call, KeysRequest request, Change change) {
    JsonObject body = change.json();
    if (request.has("noValueOnSuccess") && !change.action().removes()) {
      body.keySet().retainAll(Set.of("action"));
    }
    call.respond(
        change.previous() == null ? 201 : 200,
        Replies.JSON,
        body + "\n",
        replies.headers(change.index()));
  }

  private record Start(long index, String firstPiece, Listing rest) {}

  private Start read(KeysRequest request, Caller caller) {
    return StoreView.read(
        member,
        view -> {
          caller.checkRead(member.access()); // With permissions that are not older than the view.
          Tree tree = new Tree(view);
          Listing listing =
              Listing.of(tree, request.path(), request.has("recursive"), clock.wallMillis());
          return new Start(tree.index(), listing.next(), listing);
        });
  }

  private void respond(HttpCall call, Start start) {
    if (start.rest().isComplete()) {
      call.respond(200, Replies.JSON, start.firstPiece(), replies.headers(start.index()));
      return;
    }
    call.begin(Replies.JSON, replies.headers(start.index()));
    if (call.method().equals("HEAD")) {
      call.end();
    } else {
      send(call, start.firstPiece(), start.rest());
    }
  }

  private void send(HttpCall call, String piece, Listing rest) {
    call.send(piece);
    if (rest.isComplete()) {
      call.end();
    } else {
      call.whenWritable(() -> reader.execute(() -> sendNext(call, rest)));
    }
  }

  private void sendNext(HttpCall call, Listing rest) {
    try {
      send(call, rest.next(), rest);
    } catch (RuntimeException e) {
      log.debug("v2 listing aborted", e); // For example, its revision was compacted.
      call.abort();
    }
  }
}
