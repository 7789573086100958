package io.cornerstone.testkit.tap;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Keeps the end of leases from one client. All replies that could tell of it wait. Renewals cannot
 * wait, or the client would give the lease up by its own clock; their replies keep the old TTL.
 * Thread-safe.
 */
public final class HeldReplies {
  private static final Set<String> SILENT_SERVICES =
      Set.of("etcdserverpb.Auth", "etcdserverpb.Cluster", "etcdserverpb.Maintenance");
  private static final Set<String> SILENT_METHODS = Set.of("LeaseKeepAlive", "LeaseGrant");
  private static final ByteString PROBED = ByteString.copyFrom(new byte[] {0});

  private final List<Secret> secrets = new CopyOnWriteArrayList<>();
  private final Set<Secret> shared = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  @GuardedBy("this")
  private final Set<TappedCall<?, ?>> waiting = new LinkedHashSet<>();

  /**
   * A lease whose end the client must not learn.
   *
   * @param name what the lease holds, as the test has named it
   * @param keys what the keys of all contenders for that name begin with
   */
  public record Secret(LeaseId lease, Duration ttl, String name, String keys) {
    /** Returns the message for a test whose two instances have one client. */
    public String sharedClient() {
      return ("the holder of %s shares its client with another instance, which would get no"
              + " answers either: give each instance a client of its own, such as"
              + " cluster.newClient()")
          .formatted(name);
    }
  }

  HeldReplies() {}

  /** Begins to hold replies back. */
  public void begin(Secret secret) {
    secrets.add(secret);
  }

  /**
   * Delivers the replies in their order, unless there is another secret.
   *
   * @throws IllegalStateException if another session of the client has contended for the name. A
   *     candidate only tries again after its refusal, so the test may not have seen it
   */
  public void end(Secret secret) {
    secrets.remove(secret);
    deliver();
    if (shared.remove(secret)) {
      throw new IllegalStateException(secret.sharedClient());
    }
  }

  /** Delivers the replies that need not wait any longer. */
  void deliver() {
    List<TappedCall<?, ?>> due;
    synchronized (this) {
      due = new ArrayList<>(waiting);
      waiting.clear();
    }
    due.forEach(TappedCall::deliver);
  }

  /** Returns whether a reply to this method can tell that a lease has ended. */
  static boolean canTell(MethodDescriptor<?, ?> method) {
    return !SILENT_SERVICES.contains(String.valueOf(method.getServiceName()))
        && !SILENT_METHODS.contains(String.valueOf(method.getBareMethodName()));
  }

  boolean isHolding() {
    return !secrets.isEmpty();
  }

  /** Returns whether the replies of a call must wait. If so, {@link #end} delivers them. */
  boolean holds(TappedCall<?, ?> call) {
    if (!isHolding()) {
      return false;
    }
    synchronized (this) {
      if (isHolding()) {
        waiting.add(call);
        return true;
      }
      return false;
    }
  }

  synchronized void forget(TappedCall<?, ?> call) {
    waiting.remove(call);
  }

  /** Returns the reply that the client sees. */
  @SuppressWarnings("unchecked") // The result has the class of the argument.
  <P> P disguised(P reply) {
    if (reply instanceof LeaseKeepAliveResponse renewal) {
      for (Secret secret : secrets) {
        if (secret.lease().value() == renewal.getID()) {
          return (P) renewal.toBuilder().setTTL(secret.ttl().toSeconds()).build();
        }
      }
    }
    return reply;
  }

  /**
   * Returns whether the reply to this request need not wait. A holder that gives up its key or its
   * session has nothing left to believe in, and the client's probe reads no key.
   */
  boolean letsPass(Object request) {
    return isHolding() && secrets.stream().allMatch(secret -> letsPass(request, secret.lease()));
  }

  private static boolean letsPass(Object request, LeaseId lease) {
    if (request instanceof LeaseRevokeRequest revoke) {
      return revoke.getID() == lease.value();
    }
    if (request instanceof RangeRequest read) {
      return read.getCountOnly() && read.getKey().equals(PROBED) && read.getRangeEnd().isEmpty();
    }
    return operations(request)
        .anyMatch(op ->
            op instanceof DeleteRangeRequest delete
                && delete.getKey().toStringUtf8().contains("/" + lease.hex()));
  }

  /** Returns the reason to refuse a request in which another session contends for a name. */
  Optional<String> refusal(Object request) {
    for (Secret secret : secrets) {
      if (operations(request).anyMatch(op -> contends(op, secret))) {
        if (shared.add(secret)) {
          Warnings.log(secret.sharedClient(), null);
        }
        return Optional.of(secret.sharedClient());
      }
    }
    return Optional.empty();
  }

  private static boolean contends(Object operation, Secret secret) {
    return operation instanceof PutRequest put
        && put.getLease() != 0
        && put.getLease() != secret.lease().value()
        && put.getKey().startsWith(ByteString.copyFromUtf8(secret.keys()));
  }

  /** Returns the writes of a transaction, or else the request itself. */
  private static Stream<Object> operations(Object request) {
    if (!(request instanceof TxnRequest txn)) {
      return Stream.of(request);
    }
    return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
        .flatMap(op ->
            op.hasRequestTxn()
                ? operations(op.getRequestTxn())
                : Stream.of(op.hasRequestPut() ? op.getRequestPut() : op.getRequestDeleteRange()));
  }

  /** Explains the first call that has given up. A test may have made it with the wrong client. */
  void gaveUp(MethodDescriptor<?, ?> method) {
    Optional<Secret> secret = secrets.stream().findFirst();
    if (secret.isPresent() && hasWarned.compareAndSet(false, true)) {
      Warnings.log(
          ("a call of %s got no answer, because its client is the holder of %s, which expires"
                  + " unnoticed. That client gets answers again when the fault ends; use another"
                  + " client until then")
              .formatted(method.getBareMethodName(), secret.get().name()),
          null);
    }
  }
}
