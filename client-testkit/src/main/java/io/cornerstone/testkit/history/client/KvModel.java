package io.cornerstone.testkit.history.client;

import io.cornerstone.client.txn.Op;
import io.cornerstone.testkit.history.Model;
import io.cornerstone.testkit.history.Outcome;
import io.cornerstone.testkit.history.Step;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * etcd's keys, values and revisions.
 *
 * <p>The revisions in the results give the order of all operations. The content before the first
 * operation is unknown: the first result that shows a key is believed.
 *
 * <p>The model never rejects a correct history, but is not exact in all cases. A transaction of
 * unknown outcome may take effect in part. Versions and createRevisions are not checked after a
 * write of unknown outcome to the same key. Gets with filters or another order are checked for
 * their revision only.
 */
final class KvModel implements Model<KvState, Op> {
  @Override
  public KvState initial() {
    return KvState.INITIAL;
  }

  @Override
  public Step<KvState> step(KvState state, Op operation, Outcome outcome) {
    Object result = outcome.result();
    long revision = Results.revision(result);
    KvReplay replay = new KvReplay(state, revision);
    if (outcome.kind() == Outcome.Kind.UNKNOWN) {
      replay.begin(operation);
      return replay.step(state.written());
    }
    boolean isChange = Results.isChange(result);
    if (isChange && revision <= state.written()) {
      return Step.impossible("revision " + revision + " belongs to another write");
    }
    replay.run(operation, result);
    return replay.step(isChange ? revision : state.written());
  }

  /** Reads at a revision take place after its write. */
  @Override
  public OptionalLong place(Op operation, Outcome outcome) {
    @Nullable Object result = outcome.result();
    return result == null
        ? OptionalLong.empty()
        : OptionalLong.of(2 * Results.revision(result) + (Results.isChange(result) ? 0 : 1));
  }

  @Override
  public String describe(Op operation, Outcome outcome) {
    Object result = outcome.result();
    return KvText.of(operation)
        + (result == null ? outcome : Outcome.returned(KvText.result(operation, result)));
  }

  @Override
  public boolean remembersUnknown() {
    return true;
  }

  /** Whether the cluster guarantees a current result. A server treats a transaction likewise. */
  static boolean isLinearizable(Op operation) {
    return switch (operation) {
      case Op.Get get -> !get.options().serializable();
      case Op.Put _, Op.Delete _ -> true;
      case Op.Nested txn ->
          Stream.concat(txn.then().stream(), txn.otherwise().stream())
              .anyMatch(part -> part instanceof Op.Nested || isLinearizable(part));
    };
  }
}
