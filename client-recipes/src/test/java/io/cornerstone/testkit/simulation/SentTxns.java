package io.cornerstone.testkit.simulation;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.env.Network;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.testkit.simulation.internal.ClientLoop;
import io.cornerstone.testkit.simulation.internal.ProcessExecutor;
import io.cornerstone.testkit.simulation.internal.ProcessThreads;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Records the gets that simulated clients send in transactions with a write. If a member of etcd
 * before 3.7 refuses such a get, the other members still apply the write.
 */
public final class SentTxns {
  private final List<RangeRequest> getsBesideWrites = new ArrayList<>();

  /** As {@link SimulatedProcess#connect(SimulatedCluster, ClientConfig)}. */
  public Client connect(
      World world, SimulatedProcess process, SimulatedCluster cluster, ClientConfig config) {
    ClientConfig own = config.withEndpoints(cluster.endpoints());
    ProcessThreads threads = process.threads();
    Network network = world.clients().of(process.name(), threads, own);
    return GrpcClient.start(
        own,
        ClientLoop.seams(threads, address -> new Recorded(network.connect(address))),
        new ProcessExecutor(threads));
  }

  /**
   * Returns the gets that a member could refuse to a user who may read only this prefix: those of
   * other keys, and those with a revision, which may be compacted.
   */
  public List<RangeRequest> refusable(String prefix) {
    KeyRange readable = KeyRange.prefix(prefix);
    return getsBesideWrites.stream()
        .filter(get -> get.getRevision() != 0 || !isWithin(get, readable))
        .toList();
  }

  private static boolean isWithin(RangeRequest get, KeyRange readable) {
    Bytes end = Bytes.of(get.getRangeEnd().toByteArray());
    return readable.contains(Bytes.of(get.getKey().toByteArray()))
        && (end.isEmpty() || readable.contains(end) || end.equals(readable.rangeEnd()));
  }

  private void record(TxnRequest txn) {
    List<RequestOp> ops = ops(txn).toList();
    if (ops.stream().anyMatch(op -> op.hasRequestPut() || op.hasRequestDeleteRange())) {
      ops.stream()
          .filter(RequestOp::hasRequestRange)
          .forEach(op -> getsBesideWrites.add(op.getRequestRange()));
    }
  }

  /** The operations of both branches, at any depth. */
  private static Stream<RequestOp> ops(TxnRequest txn) {
    return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
        .flatMap(op -> op.hasRequestTxn() ? ops(op.getRequestTxn()) : Stream.of(op));
  }

  private final class Recorded extends ManagedChannel {
    private final ManagedChannel inner;

    Recorded(ManagedChannel inner) {
      this.inner = inner;
    }

    @Override
    public <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, CallOptions options) {
      return new SimpleForwardingClientCall<>(inner.newCall(method, options)) {
        @Override
        public void sendMessage(Q message) {
          if (message instanceof TxnRequest txn) {
            record(txn);
          }
          super.sendMessage(message);
        }
      };
    }

    @Override
    public ConnectivityState getState(boolean connects) {
      return inner.getState(connects);
    }

    @Override
    public void resetConnectBackoff() {
      inner.resetConnectBackoff();
    }

    @Override
    public ManagedChannel shutdown() {
      return inner.shutdown();
    }

    @Override
    public ManagedChannel shutdownNow() {
      return inner.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
      return inner.isShutdown();
    }

    @Override
    public boolean isTerminated() {
      return inner.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return inner.isTerminated();
    }

    @Override
    public String authority() {
      return inner.authority();
    }
  }
}
