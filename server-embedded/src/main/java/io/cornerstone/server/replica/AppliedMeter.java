package io.cornerstone.server.replica;

import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.LeaseGrantResponse;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.ResponseOp;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.env.Meter;

/** Counts the operations of commands and transactions by their outcomes. */
public final class AppliedMeter {
  private final Meter meter;

  public AppliedMeter(Meter meter) {
    this.meter = meter;
  }

  public void applied(Command command, Outcome outcome, long nanos) {
    meter.applied(command.kind().operation(), outcome.error() == null, nanos);
    if (outcome.error() != null) {
      return;
    }
    if (command.kind() == CommandKind.LEASE_REVOKE) {
      meter.leaseRevoked();
    } else if (outcome.response() instanceof LeaseGrantResponse granted) {
      meter.leaseGranted(granted.getTTL());
    } else {
      ran(outcome);
    }
  }

  /** Counts the operations on keys in an outcome; ignores other outcomes. */
  public void ran(Outcome outcome) {
    final Message response = outcome.response();
    if (response == null) {
      return;
    }
    final Count count = new Count();
    count.add(response);
    if (count.ranges + count.puts + count.deletes > 0) {
      meter.store().ran(count.ranges, count.puts, count.deletes, putBytes(outcome));
    }
  }

  private static long putBytes(Outcome outcome) {
    long bytes = 0;
    for (Event event : outcome.events()) {
      if (event.getType() == Event.EventType.PUT) {
        bytes += event.getKv().getKey().size() + event.getKv().getValue().size();
      }
    }
    return bytes;
  }

  private static final class Count {
    private int ranges;
    private int puts;
    private int deletes;

    void add(Message response) {
      if (response instanceof PutResponse) {
        puts++;
      } else if (response instanceof DeleteRangeResponse) {
        deletes++;
      } else if (response instanceof RangeResponse) {
        ranges++;
      } else if (response instanceof TxnResponse txn) {
        txn.getResponsesList().forEach(this::add);
      }
    }

    private void add(ResponseOp operation) {
      switch (operation.getResponseCase()) {
        case RESPONSE_RANGE -> ranges++;
        case RESPONSE_PUT -> puts++;
        case RESPONSE_DELETE_RANGE -> deletes++;
        case RESPONSE_TXN -> add((Message) operation.getResponseTxn());
        default -> {} // Empty operation.
      }
    }
  }
}
