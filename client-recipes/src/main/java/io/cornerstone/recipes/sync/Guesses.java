package io.cornerstone.recipes.sync;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * The numbers that rivals may have stored in a counter when a write arrives. One transaction tries
 * them all: if the number is n, it writes n + 1; otherwise, if it is n + 1, it writes n + 2.
 * Without that, a distant process would always be too late. A wrong guess writes nothing. Pure.
 */
record Guesses(List<Long> numbers) {
  static final Guesses NONE = new Guesses(List.of());

  /** Each guess nests two messages, and parsers allow a depth of 100. */
  private static final int COUNT = 16;

  /**
   * Expects the rivals to add about as much as last time, in steps of the caller's own amount.
   *
   * @param known the last number that this process has seen
   * @param drift what rivals have added between the last two numbers that it has seen
   */
  static Guesses around(long known, long drift, long amount) {
    if (amount == 0 || drift % amount != 0 || drift / amount <= 0) {
      return NONE;
    }
    long first = Math.max(1, drift / amount - COUNT / 2);
    return new Guesses(
        LongStream.range(0, COUNT).mapToObj(i -> known + (first + i) * amount).toList());
  }

  /**
   * The operation that replaces a guessed number.
   *
   * @param next gives the number to write in place of a guess
   * @param read runs if all guesses are wrong
   */
  Op op(Bytes key, LongUnaryOperator next, Op read) {
    Op chain = read;
    for (int i = numbers.size() - 1; i >= 0; i--) {
      long guess = numbers.get(i);
      chain =
          Op.when(Compare.value(key, Relation.EQUAL, Codec.DECIMAL.encode(guess)))
              .then(Op.put(key, Codec.DECIMAL.encode(next.applyAsLong(guess))))
              .otherwise(chain);
    }
    return chain;
  }

  /** Passes on the right guess or the read, from a transaction that has run only {@link #op}. */
  void resolve(TxnResult result, LongConsumer onRight, Consumer<GetResult> onRead) {
    TxnResult level = result;
    for (long guess : numbers) {
      level = level.nested(0);
      if (level.succeeded()) {
        onRight.accept(guess);
        return;
      }
    }
    onRead.accept(level.get(0));
  }
}
