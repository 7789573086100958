package io.cornerstone.benchmarks.weight;

import static com.google.protobuf.ByteString.copyFromUtf8;

import io.cornerstone.benchmarks.Stopwatch;
import io.cornerstone.benchmarks.embedded.Instance;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeRequest.SortOrder;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Sends the requests of an uncontended lock through bare gRPC stubs. Its CPU time is the floor for
 * a client that sends these requests with gRPC for Java.
 *
 * <p>It renews one lease, acquires and releases with one transaction each, and reads the notes of
 * 16 names a minute. It is no lock: it cannot wait, repeats no request, and notices no loss. So it
 * also lacks the watch that our lock starts for a hold of over 10 ms. One thread may call it.
 */
public final class StubLocker implements Locker {
  private static final int CALL_TIMEOUT_SECONDS = 5;
  private static final int KEYS_READ_MAX = 8;
  private static final int SAMPLES_MAX = 16;
  private static final int SAMPLE_INTERVAL_SECONDS = 60;
  private static final String NOTES = "!about/";

  private final Channel channel;
  private final long lease;
  private final String instance;
  private final String noteStart;
  private Stopwatch sampleInterval = Stopwatch.start();
  private int samples;

  private StubLocker(Channel channel, long lease) {
    long process = ProcessHandle.current().pid();
    this.channel = channel;
    this.lease = lease;
    this.instance = "process " + process + " on localhost";
    this.noteStart =
        String.join(
            "\n",
            "kind=lock",
            "application=StubLocker",
            "instance=" + instance,
            "host=localhost",
            "process=" + process,
            "started=" + Instant.now().toEpochMilli(),
            "requested=");
  }

  /** Runs a {@link LockerProgram}. */
  public static void main(String[] arguments) {
    LockerProgram.run((own, server, directory) -> connect(URI.create(server)), arguments);
  }

  private static StubLocker connect(URI server) {
    Channel channel =
        NettyChannelBuilder.forAddress(server.getHost(), server.getPort())
            .usePlaintext()
            .directExecutor()
            .disableRetry()
            // A fixed window turns off the pings with which gRPC tunes it, as in our client.
            .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
            .build();
    LeaseGrantRequest grant =
        LeaseGrantRequest.newBuilder().setTTL(Instance.SESSION_TTL.toSeconds()).build();
    long lease = LeaseGrpc.newBlockingStub(channel).leaseGrant(grant).getID();
    keepAlive(channel, lease);
    return new StubLocker(channel, lease);
  }

  private static void keepAlive(Channel channel, long lease) {
    StreamObserver<LeaseKeepAliveRequest> stream =
        LeaseGrpc.newStub(channel).leaseKeepAlive(new Renewals());
    LeaseKeepAliveRequest renewal = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    long millis = Instance.SESSION_TTL.toMillis() / 3;
    Executors.newSingleThreadScheduledExecutor()
        .scheduleAtFixedRate(() -> stream.onNext(renewal), millis, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void lockAndUnlock(String name) {
    String suffix = Long.toHexString(lease) + "-0";
    String key = name + "/" + suffix;
    String note = name + NOTES + suffix;
    sampleNotes(name);
    TxnResponse acquired = commit(acquire(name, key, note));
    if (!acquired.getSucceeded() || acquired.getResponses(0).getResponseRange().getCount() > 0) {
      throw new IllegalStateException("the lock " + name + " is not free");
    }
    commit(TxnRequest.newBuilder().addSuccess(delete(key)).addSuccess(delete(note)).build());
  }

  /** A coordinator reads these in the background, to warn if a name is used for another recipe. */
  private void sampleNotes(String name) {
    if (sampleInterval.seconds() >= SAMPLE_INTERVAL_SECONDS) {
      sampleInterval = Stopwatch.start();
      samples = 0;
    }
    if (samples++ < SAMPLES_MAX) {
      KVGrpc.newFutureStub(channel)
          .withDeadline(deadline())
          .range(byCreation(name + NOTES, name + "!about0", SortOrder.ASCEND).build());
    }
  }

  private TxnRequest acquire(String name, String key, String note) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(copyFromUtf8(key))
                .setTarget(Compare.CompareTarget.CREATE)
                .setCreateRevision(0))
        .addSuccess(get(byCreation(name + "/-", name + "/g", SortOrder.DESCEND).setKeysOnly(true)))
        .addSuccess(put(key, instance))
        .addSuccess(put(note, noteStart + Instant.now().toEpochMilli()))
        .addFailure(get(RangeRequest.newBuilder().setKey(copyFromUtf8(key))))
        .build();
  }

  private TxnResponse commit(TxnRequest request) {
    return KVGrpc.newBlockingStub(channel).withDeadline(deadline()).txn(request);
  }

  private static Deadline deadline() {
    return Deadline.after(CALL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private static RangeRequest.Builder byCreation(String key, String rangeEnd, SortOrder order) {
    return RangeRequest.newBuilder()
        .setKey(copyFromUtf8(key))
        .setRangeEnd(copyFromUtf8(rangeEnd))
        .setSortTarget(RangeRequest.SortTarget.CREATE)
        .setSortOrder(order)
        .setLimit(KEYS_READ_MAX);
  }

  private static RequestOp.Builder get(RangeRequest.Builder range) {
    return RequestOp.newBuilder().setRequestRange(range);
  }

  private RequestOp.Builder put(String key, String value) {
    return RequestOp.newBuilder()
        .setRequestPut(
            PutRequest.newBuilder()
                .setKey(copyFromUtf8(key))
                .setValue(copyFromUtf8(value))
                .setLease(lease));
  }

  private static RequestOp.Builder delete(String key) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(key)));
  }

  /** Needs no reaction: if the lease expires, the next lock fails. */
  private static final class Renewals implements StreamObserver<LeaseKeepAliveResponse> {
    @Override
    public void onNext(LeaseKeepAliveResponse renewed) {}

    @Override
    public void onError(Throwable failure) {
      failure.printStackTrace();
    }

    @Override
    public void onCompleted() {}
  }
}
