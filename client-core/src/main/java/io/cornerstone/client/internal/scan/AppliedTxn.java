package io.cornerstone.client.internal.scan;

import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A write that a member has applied, but whose response was too large. The member's error names the
 * revision and the branches that ran, so reads can give the same result. Pure.
 *
 * <p>An operation has seen the revision before the write, unless an earlier operation has changed
 * its range. A get has then seen the revision of the write, unless a later operation has changed
 * its range too. No revision has what any other operation has seen.
 */
public final class AppliedTxn {
  private static final String APPLIED = "etcdserver: the request was applied at revision ";
  private static final Pattern DELETE = Pattern.compile(APPLIED + "(\\d{1,18}), ");
  private static final Pattern TXN =
      Pattern.compile(
          DELETE + ".*; it began at revision (\\d{1,18}), and its comparisons gave \\[([a-z, ]+)]");

  private final long before;
  private final long after;
  private final Branch outermost;
  // The gets, puts and deletes that ran, in order.
  private final List<Op> ran = new ArrayList<>();

  /** The operations of one level that ran; {@code inner} has a branch for each nested one. */
  private record Branch(boolean succeeded, List<Op> ops, List<Branch> inner) {}

  private AppliedTxn(Op.Nested txn, long before, long after, List<Boolean> comparisons) {
    this.before = before;
    this.after = after;
    this.outermost = follow(txn, comparisons.iterator());
  }

  /** Empty if the error is another one, or if reads cannot give the result. */
  public static Optional<AppliedTxn> of(Op.Nested txn, String error) {
    Matcher text = TXN.matcher(error);
    if (!text.lookingAt()) {
      return Optional.empty();
    }
    List<Boolean> comparisons =
        Arrays.stream(text.group(3).split(", ", -1)).map(Boolean::valueOf).toList();
    long after = Long.parseLong(text.group(1));
    return Optional.of(new AppliedTxn(txn, Long.parseLong(text.group(2)), after, comparisons))
        .filter(AppliedTxn::isReadable);
  }

  /** A single delete, as a transaction. Empty if the error is another one. */
  public static Optional<AppliedTxn> of(Op.Delete delete, String error) {
    Matcher text = DELETE.matcher(error);
    if (!text.lookingAt()) {
      return Optional.empty();
    }
    long after = Long.parseLong(text.group(1));
    return Optional.of(new AppliedTxn(Op.when().then(delete), after - 1, after, List.of(true)));
  }

  private Branch follow(Op.Nested txn, Iterator<Boolean> comparisons) {
    boolean succeeded = comparisons.next();
    List<Op> ops = succeeded ? txn.then() : txn.otherwise();
    List<Branch> inner = new ArrayList<>();
    for (Op op : ops) {
      if (op instanceof Op.Nested nested) {
        inner.add(follow(nested, comparisons));
      } else {
        ran.add(op);
      }
    }
    return new Branch(succeeded, ops, inner);
  }

  private boolean isReadable() {
    for (int i = 0; i < ran.size(); i++) {
      if (revisionSeenBy(i) == 0) {
        return false;
      }
    }
    return true;
  }

  /** Returns 0 if no revision has what this operation has seen. */
  private long revisionSeenBy(int index) {
    Op op = ran.get(index);
    if (op instanceof Op.Get get && get.options().revision() > 0) {
      return get.options().revision();
    }
    if (!isChanged(rangeOf(op), ran.subList(0, index))) {
      return before;
    }
    return op instanceof Op.Get && !isChanged(rangeOf(op), ran.subList(index, ran.size()))
        ? after
        : 0;
  }

  private static boolean isChanged(KeyRange range, List<Op> ops) {
    return ops.stream()
        .filter(op -> !(op instanceof Op.Get))
        .map(AppliedTxn::rangeOf)
        .anyMatch(other -> other.contains(range.key()) || range.contains(other.key()));
  }

  private static KeyRange rangeOf(Op op) {
    return switch (op) {
      case Op.Get get -> get.range();
      case Op.Put put -> KeyRange.single(put.key());
      case Op.Delete delete -> delete.range();
      case Op.Nested _ -> throw new IllegalArgumentException("only its operations have run");
    };
  }

  /** The gets from which {@link #result} follows. */
  public List<Op.Get> reads() {
    List<Op.Get> reads = new ArrayList<>();
    for (int i = 0; i < ran.size(); i++) {
      GetOptions options = readOptions(ran.get(i));
      if (options != null) {
        reads.add(new Op.Get(rangeOf(ran.get(i)), options.withRevision(revisionSeenBy(i))));
      }
    }
    return reads;
  }

  /** Null if the result needs no read. */
  private static @Nullable GetOptions readOptions(Op op) {
    return switch (op) {
      case Op.Get get -> get.options();
      case Op.Put put -> put.options().prevKv() ? GetOptions.DEFAULT : null;
      case Op.Delete delete ->
          delete.options().prevKv() ? GetOptions.DEFAULT : GetOptions.DEFAULT.withCountOnly();
      case Op.Nested _ -> null;
    };
  }

  /** The result that the member has dropped, from the results of {@link #reads}. */
  public TxnResult result(List<GetResult> found) {
    Header member = found.get(0).header();
    Header header = new Header(member.clusterId(), member.memberId(), after, member.raftTerm());
    return new Results(found.iterator()).of(outermost, header);
  }

  /** As in a response, an operation's header has only the revision up to that operation. */
  private final class Results {
    private final Iterator<GetResult> found;
    private long revision = before;

    Results(Iterator<GetResult> found) {
      this.found = found;
    }

    TxnResult of(Branch branch, Header header) {
      Iterator<Branch> inner = branch.inner().iterator();
      List<OpResult> results = new ArrayList<>();
      for (Op op : branch.ops()) {
        results.add(of(op, inner));
      }
      return new TxnResult(header, branch.succeeded(), List.copyOf(results));
    }

    private OpResult of(Op op, Iterator<Branch> inner) {
      return switch (op) {
        case Op.Get _ -> {
          GetResult seen = found.next();
          yield new OpResult.Get(new GetResult(header(), seen.kvs(), seen.more(), seen.count()));
        }
        case Op.Put put -> {
          revision = after;
          yield new OpResult.Put(
              new PutResult(
                  header(), put.options().prevKv() ? found.next().first() : Optional.empty()));
        }
        case Op.Delete _ -> {
          GetResult seen = found.next();
          revision = seen.count() > 0 ? after : revision;
          yield new OpResult.Delete(new DeleteResult(header(), seen.count(), seen.kvs()));
        }
        case Op.Nested _ -> new OpResult.Nested(of(inner.next(), Header.NONE));
      };
    }

    private Header header() {
      return new Header(0, 0, revision, 0);
    }
  }
}
