package io.cornerstone.cli.v2;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.cli.v2.tree.V2Error;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.boot.ServerAccess;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.http.HttpCall;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.watch.WatchSink;
import io.cornerstone.server.watch.WatchStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Admits, authenticates and routes the requests below {@code /v2/}, and runs the periodic work. */
public final class V2Api implements HttpExtension {
  private static final Log log = Log.of(V2Api.class);
  private static final Duration TICK = Duration.ofMillis(500);

  /**
   * Bounds all queues of this package; further requests are refused. The limits of the HTTP server
   * do not suffice, since a request stays queued when its connection closes.
   */
  private static final int ADMITTED_BYTES_MAX = 64 << 20;

  /** Overhead counted for each request, in addition to its body. */
  private static final int REQUEST_BYTES = 16 << 10;

  private final MemberApi member;
  private final Replies replies;
  private final BasicLogins logins;
  private final Stats stats;
  private final KeysEndpoint keys;
  private final MembersEndpoint members;
  private final SerialExecutor timer;
  private final Semaphore room;
  private final String noRoom;
  private @Nullable WatchStream headWatch; // Belongs to the timer.

  private interface Handler {
    /** Completes when the response has begun; fails or throws if the request is refused. */
    CompletableFuture<?> handle(HttpCall call, Caller caller);
  }

  private V2Api(Host host, ServerConfig config, Clock clock) {
    this.member = host.member();
    MemberLimits limits = member.limits();
    long share =
        Math.max(limits.memory().pendingBytes(), REQUEST_BYTES + 2L * limits.requestBytesMax());
    int roomBytes = (int) Math.min(ADMITTED_BYTES_MAX, share);
    this.room = new Semaphore(roomBytes);
    this.noRoom =
        EtcdError.REQUEST_TOO_MANY_REQUESTS.message()
            + ": they exceed "
            + limits.memory().describe(roomBytes, "v2 requests");
    this.replies = new Replies(member);
    this.logins = new BasicLogins(host);
    this.stats = new Stats(host, config.name(), clock);
    this.keys = new KeysEndpoint(host, config, clock, stats);
    this.members = new MembersEndpoint(host);
    this.timer = host.scheduler().serial("v2-timer-" + config.name());
  }

  /** Like {@link EmbeddedServer#start}, for a server that also serves the v2 API. */
  public static EmbeddedServer start(ServerConfig config) {
    return start(config, ServerSeams.SYSTEM.clock());
  }

  static EmbeddedServer start(ServerConfig config, Clock ttlClock) {
    if (!config.maintenance().compactsWhenFull()) {
      log.warn("v2 writes fill the store unless it is compacted: set --auto-compaction-retention");
    }
    ServerSeams seams =
        new ServerSeams() {
          @Override
          public Optional<HttpExtension> httpExtension(Host host) {
            V2Api api = new V2Api(host, config, ttlClock);
            api.timer.execute(api::watchHead);
            api.timer.execute(api::tick);
            return Optional.of(api);
          }
        };
    return ServerAccess.get().server(config, ServerRun.start(config, seams));
  }

  @Override
  public String directory() {
    return "/v2/";
  }

  @Override
  public void handle(HttpCall call) {
    String path = call.path();
    if ((path + "/").startsWith(KeysRequest.ROOT + "/")) {
      serve(call, List.of("HEAD", "GET", "PUT", "POST", "DELETE"), keys::handle);
    } else if ((path + "/").startsWith(MembersEndpoint.ROOT + "/")) {
      serve(call, List.of("GET", "POST", "DELETE", "PUT"), members::handle);
    } else {
      switch (path) {
        case "/v2/machines" -> report(call, () -> members.machines(call), "GET", "HEAD");
        case "/v2/stats/store" ->
            report(call, () -> replies.json(call, 200, stats.store(keys.polls().count())), "GET");
        case "/v2/stats/self" -> report(call, () -> replies.json(call, 200, stats.self()), "GET");
        case "/v2/stats/leader" -> report(call, () -> followers(call), "GET");
        case "/v2/auth/enable" -> accessStatus(call);
        default -> replies.text(call, 404, "404 page not found\n");
      }
    }
  }

  @Override
  public void leave() {
    keys.polls().leave();
  }

  private void report(HttpCall call, Runnable respond, String... methods) {
    serve(
        call,
        List.of(methods),
        (same, caller) -> {
          respond.run();
          return Replies.SENT;
        });
  }

  private void serve(HttpCall call, List<String> methods, Handler handler) {
    if (!allows(call, methods)) {
      return;
    }
    int bytes = REQUEST_BYTES + call.body().length;
    if (!room.tryAcquire(bytes)) {
      replies.fail(call, new V2Exception(V2Error.INTERNAL, noRoom));
      return;
    }
    var _ =
        CompletableFuture.completedFuture(call.header("Authorization"))
            .thenCompose(this::identify)
            .thenCompose(caller -> handler.handle(call, caller))
            .whenComplete((done, failure) -> {
              room.release(bytes);
              if (failure != null) {
                replies.fail(call, failure);
              }
            });
  }

  /** A login completes on the apply thread, which must not run the handler. */
  private CompletableFuture<Caller> identify(String header) {
    CompletableFuture<Caller> caller = logins.identify(header);
    return caller.isDone() ? caller : caller.thenApplyAsync(same -> same, timer);
  }

  private static boolean allows(HttpCall call, List<String> methods) {
    boolean isAllowed = methods.contains(call.method());
    if (!isAllowed) {
      call.respond(
          405, Replies.TEXT, "Method Not Allowed\n", Map.of("Allow", String.join(",", methods)));
    }
    return isAllowed;
  }

  private void followers(HttpCall call) {
    stats
        .followers()
        .ifPresentOrElse(
            body -> replies.json(call, 200, body),
            () -> replies.message(call, 403, "not current leader"));
  }

  private void accessStatus(HttpCall call) {
    if (allows(call, List.of("GET"))) {
      JsonObject body = new JsonObject();
      body.addProperty("enabled", member.access().isEnabled());
      replies.json(call, 200, body);
    }
  }

  private void tick() {
    stats.observeLeader();
    keys.wake();
    keys.expire();
    var _ = timer.schedule(TICK, this::tick);
  }

  /** The watch only signals changes, so it can start again anywhere after a compaction. */
  private void watchHead() {
    if (headWatch != null) {
      headWatch.close();
    }
    headWatch =
        member
            .watches()
            .open(
                new WatchSink() {
                  @Override
                  public void send(WatchResponse response) {
                    keys.wake();
                    if (response.getCanceled()) {
                      timer.execute(V2Api.this::watchHead);
                    }
                  }

                  @Override
                  public boolean isReady() {
                    return true;
                  }
                });
    WatchCreateRequest.Builder head =
        WatchCreateRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(Layout.HEAD))
            .setRangeEnd(ByteString.copyFromUtf8(Layout.end(Layout.HEAD)));
    headWatch.request(WatchRequest.newBuilder().setCreateRequest(head).build());
  }
}
