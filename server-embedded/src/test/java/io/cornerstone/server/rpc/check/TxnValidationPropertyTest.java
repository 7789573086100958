package io.cornerstone.server.rpc.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Compares the validation of transactions with a simple model of etcd's rules. */
class TxnValidationPropertyTest {
  private static final int NO_LIMIT = Integer.MAX_VALUE;
  private static final Comparator<ByteString> KEYS = ByteString.unsignedLexicographicalComparator();

  @Test
  void matchesEtcdsRules() {
    int refused = 0;
    final long firstSeed = Long.getLong("cornerstone.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + 20_000; seed++) {
      TxnRequest txn = txn(new SplittableRandom(seed), 3);
      boolean expected = isRefused(txn);
      assertThat(refuses(txn)).as("seed %d: %s", seed, txn).isEqualTo(expected);
      refused += expected ? 1 : 0;
    }
    assertThat(refused).isBetween(4_000, 16_000);
  }

  private static TxnRequest txn(SplittableRandom random, int depth) {
    return TxnRequest.newBuilder()
        .addAllSuccess(branch(random, depth))
        .addAllFailure(branch(random, depth))
        .build();
  }

  private static List<RequestOp> branch(SplittableRandom random, int depth) {
    return IntStream.range(0, random.nextInt(4)).mapToObj(i -> operation(random, depth)).toList();
  }

  private static RequestOp operation(SplittableRandom random, int depth) {
    int kind = random.nextInt(depth == 0 ? 4 : 6);
    if (kind < 3) {
      return put(key(random));
    } else if (kind == 3) {
      ByteString end =
          switch (random.nextInt(6)) {
            case 0 -> ByteString.copyFrom(new byte[1]);
            case 1, 2 -> key(random);
            default -> ByteString.EMPTY;
          };
      return delete(key(random), end);
    }
    return RequestOp.newBuilder().setRequestTxn(txn(random, depth - 1)).build();
  }

  private static ByteString key(SplittableRandom random) {
    byte[] key = new byte[1 + random.nextInt(2)];
    key[0] = (byte) (random.nextInt(12) * 23); // Includes keys from 0x80 on.
    return ByteString.copyFrom(key);
  }

  private static RequestOp put(ByteString key) {
    return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(key)).build();
  }

  private static RequestOp delete(ByteString key, ByteString end) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end))
        .build();
  }

  private static boolean refuses(TxnRequest txn) {
    try {
      TxnValidation.check(txn, NO_LIMIT);
      return false;
    } catch (RefusedException e) {
      assertThat(e.error()).isEqualTo(EtcdError.DUPLICATE_KEY);
      return true;
    }
  }

  private static boolean isRefused(TxnRequest txn) {
    try {
      changes(txn.getSuccessList());
      changes(txn.getFailureList());
      return false;
    } catch (RefusedException e) {
      return true;
    }
  }

  /** Keys put and ranges deleted by a branch. */
  private record Changes(Set<ByteString> puts, List<DeleteRangeRequest> deletes) {
    void put(ByteString key, Set<ByteString> exempt) {
      boolean isNew = puts.add(key) || exempt.contains(key);
      if (!isNew || deletes.stream().anyMatch(delete -> covers(delete, key))) {
        throw new RefusedException(EtcdError.DUPLICATE_KEY);
      }
    }

    private static boolean covers(DeleteRangeRequest delete, ByteString key) {
      return delete.getRangeEnd().isEmpty()
          ? delete.getKey().equals(key)
          : KEYS.compare(delete.getKey(), key) <= 0 && KEYS.compare(key, delete.getRangeEnd()) < 0;
    }
  }

  /** Model of etcd's {@code checkIntervals}. */
  private static Changes changes(List<RequestOp> branch) {
    Changes all = new Changes(new HashSet<>(), new ArrayList<>());
    branch.stream()
        .filter(RequestOp::hasRequestDeleteRange)
        .forEach(op -> all.deletes.add(op.getRequestDeleteRange()));
    for (RequestOp op : branch) {
      if (op.hasRequestTxn()) {
        Changes then = changes(op.getRequestTxn().getSuccessList());
        Changes otherwise = changes(op.getRequestTxn().getFailureList());
        then.puts.forEach(key -> all.put(key, Set.of()));
        otherwise.puts.forEach(key -> all.put(key, then.puts));
        all.deletes.addAll(then.deletes);
        all.deletes.addAll(otherwise.deletes);
      }
    }
    branch.stream()
        .filter(RequestOp::hasRequestPut)
        .forEach(op -> all.put(op.getRequestPut().getKey(), Set.of()));
    return all;
  }

  // Comparing every put with every delete would take minutes here. The check takes less than a
  // second.
  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.SECONDS)
  void checksHugeTxnsInLinearTime() {
    int count = 100_000;
    List<RequestOp> puts = IntStream.range(0, count).mapToObj(i -> put(number(2 * i))).toList();
    List<RequestOp> deletes =
        IntStream.range(0, count)
            .mapToObj(i -> delete(number(2 * i + 1), ByteString.EMPTY))
            .toList();
    List<RequestOp> both = Stream.concat(puts.stream(), deletes.stream()).toList();
    assertThat(refuses(TxnRequest.newBuilder().addAllSuccess(both).build())).isFalse();

    // Each outer level adds a small change, whose check must not visit all inner ones.
    TxnRequest nested = TxnRequest.newBuilder().addAllFailure(both).build();
    for (int level = 0; level < 1000; level++) {
      nested =
          TxnRequest.newBuilder()
              .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
              .addSuccess(put(number(2 * (count + level))))
              .addSuccess(delete(number(2 * (count + level) + 1), ByteString.EMPTY))
              .build();
    }
    assertThat(refuses(nested)).isFalse();
  }

  private static ByteString number(int value) {
    return ByteString.copyFromUtf8("%08d".formatted(value));
  }
}
