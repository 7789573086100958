package io.cornerstone.server.auth;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks the operations of one caller against one {@link AccessState}. An operation passes the same
 * check on its own and at any depth of a transaction. A transaction needs the rights for both
 * branches, whichever runs. Failed checks throw {@link
 * io.cornerstone.server.refusal.RefusedException}.
 *
 * <p>An instance serves one request, and is used before that request changes any lease.
 */
public final class RequestCheck {
  /** Finds the keys that are attached to a lease. */
  public interface LeaseKeys {
    /** For callers that only read. */
    LeaseKeys NONE = leaseId -> List.of();

    Collection<ByteString> of(long leaseId);
  }

  private static final ByteString SINGLE = ByteString.EMPTY;

  private final AccessState state;
  private final Identity caller;
  private final LeaseKeys leases;

  /** The leases that have passed. Each put of a transaction may name one that has many keys. */
  private final Set<Long> writableLeases = new HashSet<>();

  public RequestCheck(AccessState state, Identity caller, LeaseKeys leases) {
    this.state = state;
    this.caller = caller;
    this.leases = leases;
  }

  public void range(RangeRequest request) {
    rights().checkRead(request.getKey(), request.getRangeEnd());
  }

  public void put(PutRequest request) {
    final Rights rights = rights();
    rights.checkWrite(request.getKey(), SINGLE);
    if (request.getLease() != 0) {
      // Otherwise the end of a lease could delete keys that the caller may not write.
      writeLease(request.getLease());
    }
    if (request.getPrevKv()) {
      rights.checkRead(request.getKey(), SINGLE);
    }
  }

  public void delete(DeleteRangeRequest request) {
    final Rights rights = rights();
    rights.checkWrite(request.getKey(), request.getRangeEnd());
    if (request.getPrevKv()) {
      rights.checkRead(request.getKey(), request.getRangeEnd());
    }
  }

  public void txn(TxnRequest request) {
    state.checkCurrent(caller); // It may be empty.
    for (Compare compare : request.getCompareList()) {
      rights().checkRead(compare.getKey(), compare.getRangeEnd());
    }
    request.getSuccessList().forEach(this::operation);
    request.getFailureList().forEach(this::operation);
  }

  private void operation(RequestOp operation) {
    switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> range(operation.getRequestRange());
      case REQUEST_PUT -> put(operation.getRequestPut());
      case REQUEST_DELETE_RANGE -> delete(operation.getRequestDeleteRange());
      case REQUEST_TXN -> txn(operation.getRequestTxn());
      case REQUEST_NOT_SET -> {} // Refused later.
    }
  }

  /** Checks whether the caller may write all keys that are attached to a lease. */
  public void writeLease(long leaseId) {
    state.checkLogin(caller);
    if (state.hasAllRights(caller) || writableLeases.contains(leaseId)) {
      return; // There may be many keys.
    }
    final Collection<ByteString> keys = leases.of(leaseId);
    if (!keys.isEmpty()) {
      final Rights rights = rights();
      keys.forEach(key -> rights.checkWrite(key, SINGLE));
    }
    writableLeases.add(leaseId);
  }

  /** Checks whether the caller may read all keys that are attached to some leases. */
  public void readLeases(Collection<Long> leaseIds) {
    state.checkLogin(caller);
    if (!state.hasAllRights(caller)) {
      leaseIds.forEach(id -> readKeys(leases.of(id)));
    }
  }

  /** Checks whether the caller may read some keys. */
  public void readKeys(Collection<ByteString> keys) {
    state.checkLogin(caller);
    if (!keys.isEmpty()) {
      final Rights rights = rights();
      keys.forEach(key -> rights.checkRead(key, SINGLE));
    }
  }

  private Rights rights() {
    return state.rights(caller);
  }
}
