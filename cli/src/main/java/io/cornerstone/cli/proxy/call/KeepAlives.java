package io.cornerstone.cli.proxy.call;

import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.cli.proxy.upstream.MemberStream;
import io.cornerstone.cli.proxy.upstream.NewestRevision;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.cli.proxy.upstream.Wire;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.server.env.SerialExecutor;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Carries the keep-alives of all clients with the same token on one stream to a member.
 *
 * <p>Each request of a client is one request to the member. The proxy never renews a lease by
 * itself, and never answers with an earlier renewal. A member answers in the order of the requests.
 * All state belongs to the executor.
 */
public final class KeepAlives implements ServerCallHandler<byte[], byte[]> {
  /** Unanswered requests of one client. Further ones are not read. */
  private static final int CLIENT_REQUESTS_MAX = 64;

  /** Limit of unanswered requests on a stream to a member. Further ones are queued. */
  private static final int SENT_MAX = 1024;

  /** Streams that may be lost in a row before the clients get the error. */
  private static final int LOSSES_MAX = 3;

  private static final Duration TICK = Duration.ofMillis(250);

  private record Renewal(ClientSide client, LeaseKeepAliveRequest request) {}

  private final Upstreams members;
  private final NewestRevision newest;
  private final SerialExecutor executor;
  private final Map<Caller, Shared> byCaller = new HashMap<>();

  public KeepAlives(Upstreams members, NewestRevision newest, SerialExecutor executor) {
    this.members = members;
    this.newest = newest;
    this.executor = executor;
  }

  /** Starts the timer that moves streams away from unhealthy members. */
  public void start() {
    executor.schedule(
        TICK,
        () -> {
          byCaller.values().forEach(Shared::leaveUnhealthyMember);
          start();
        });
  }

  @Override
  public ServerCall.Listener<byte[]> startCall(ServerCall<byte[], byte[]> call, Metadata headers) {
    call.sendHeaders(new Metadata());
    call.request(CLIENT_REQUESTS_MAX);
    return new ClientSide(call, Caller.of(headers));
  }

  /** The stream to a member for one caller. */
  private final class Shared {
    private final Caller caller;
    private final Set<ClientSide> clients = new LinkedHashSet<>();
    private final Deque<Renewal> waiting = new ArrayDeque<>();
    private final Deque<Renewal> sent = new ArrayDeque<>();
    private @Nullable MemberStream<LeaseKeepAliveResponse> stream;
    private int losses;

    Shared(Caller caller) {
      this.caller = caller;
    }

    void add(Renewal renewal) {
      clients.add(renewal.client);
      waiting.add(renewal);
      send();
    }

    void remove(ClientSide client) {
      clients.remove(client);
      if (client.unanswered > 0) {
        waiting.removeIf(renewal -> renewal.client == client);
      }
      if (clients.isEmpty()) {
        byCaller.remove(caller);
        dropStream();
      }
    }

    void leaveUnhealthyMember() {
      if (stream != null && members.shouldLeave(stream.member())) {
        dropStream();
        send();
      }
    }

    private void send() {
      while (!waiting.isEmpty() && sent.size() < SENT_MAX) {
        if (stream == null) {
          stream =
              new MemberStream<>(
                  members.pick(),
                  LeaseGrpc.getLeaseKeepAliveMethod(),
                  LeaseKeepAliveResponse.parser(),
                  executor);
          stream.start(caller, this::answered, this::lost);
        }
        sent.add(waiting.element());
        stream.send(waiting.remove().request);
      }
    }

    private void answered(LeaseKeepAliveResponse response) {
      if (sent.isEmpty() || sent.element().request.getID() != response.getID()) {
        lost(Status.UNAVAILABLE.withDescription("grpc-proxy: keep-alive response out of order"));
        return;
      }
      losses = 0;
      newest.raise(response.getHeader().getRevision());
      sent.remove().client.answer(response);
      send();
    }

    private void lost(Status status) {
      Renewal oldest = sent.peek();
      dropStream();
      if (status.getCode() == Status.Code.PERMISSION_DENIED && oldest != null) {
        oldest.client.end(status); // The refusal concerns one lease, and not the other clients.
      } else if (Wire.is(status, EtcdError.NO_LEADER) || ++losses >= LOSSES_MAX) {
        waiting.clear();
        List.copyOf(clients).forEach(client -> client.end(status));
      }
      send();
    }

    /** Ends the stream; the requests that clients still wait for go to the next one. */
    private void dropStream() {
      if (stream != null) {
        stream.cancel();
        stream = null;
      }
      sent.removeIf(renewal -> renewal.client.hasEnded);
      while (!sent.isEmpty()) {
        waiting.addFirst(sent.removeLast());
      }
    }
  }

  /** The stream of one client. */
  private final class ClientSide extends ServerCall.Listener<byte[]> {
    private final ServerCall<byte[], byte[]> call;
    private final Caller caller;
    private int unanswered;

    /** Requests to read once the client reads its responses. */
    private int held;

    private boolean isHalfClosed;
    private boolean hasEnded;

    ClientSide(ServerCall<byte[], byte[]> call, Caller caller) {
      this.call = call;
      this.caller = caller;
    }

    @Override
    public void onMessage(byte[] message) {
      try {
        long leaseId = Wire.parse(LeaseKeepAliveRequest.parser(), message).getID();
        executor.execute(() -> renew(leaseId));
      } catch (StatusRuntimeException e) {
        executor.execute(() -> end(e.getStatus()));
      }
    }

    @Override
    public void onHalfClose() {
      executor.execute(() -> {
        isHalfClosed = true;
        proceed();
      });
    }

    @Override
    public void onReady() {
      executor.execute(this::proceed);
    }

    @Override
    public void onCancel() {
      executor.execute(() -> end(Status.CANCELLED));
    }

    @Override
    public void onComplete() {
      onCancel(); // gRPC itself closes a call after an exception on its event loop.
    }

    private void renew(long leaseId) {
      if (!hasEnded) {
        unanswered++;
        byCaller
            .computeIfAbsent(caller, Shared::new)
            .add(new Renewal(this, LeaseKeepAliveRequest.newBuilder().setID(leaseId).build()));
      }
    }

    void answer(LeaseKeepAliveResponse response) {
      if (!hasEnded) {
        call.sendMessage(response.toByteArray());
        unanswered--;
        held++;
        proceed();
      }
    }

    private void proceed() {
      if (isHalfClosed && unanswered == 0) {
        end(Status.OK);
      } else if (held > 0 && call.isReady()) {
        call.request(held);
        held = 0;
      }
    }

    void end(Status status) {
      if (!hasEnded) {
        hasEnded = true;
        call.close(status, new Metadata());
        Shared shared = byCaller.get(caller);
        if (shared != null) {
          shared.remove(this);
        }
      }
    }
  }
}
