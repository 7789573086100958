package io.cornerstone.client.stm;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.fake.FakeKv;
import io.cornerstone.client.fake.FakeTxn;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.internal.environment.Environment;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.RecursiveTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Which calls join the body around them. A call that joins is discarded with that body. */
class OpenBodyTest {
  private static final Bytes KEY = Bytes.of("key");

  private final DirectKeyspace store = new DirectKeyspace();
  private final Stm stm = Stm.of(store);

  @Test
  void aCallThatIsWrittenInsideATaskJoins() {
    new RecursiveAction() {
      @Override
      protected void compute() {
        discarding(() -> put());
      }
    }.invoke();

    assertThat(store.kv.now(KEY)).isEmpty();
  }

  @Test
  void aComputeThatTheBodyCallsDirectlyJoins() {
    discarding(new PutTask()::compute);

    assertThat(store.kv.now(KEY)).isEmpty();
  }

  @Test
  void aTaskThatTheJdkRunsCommitsAlone() {
    discarding(new PutTask()::invoke);

    assertThat(store.kv.now(KEY)).isPresent();
  }

  @Test
  void aTaskThatExtendsForkJoinTaskItselfCommitsAlone() {
    ForkJoinTask<Boolean> task =
        new ForkJoinTask<>() {
          @Override
          protected boolean exec() {
            put();
            return true;
          }

          @Override
          public Boolean getRawResult() {
            return true;
          }

          @Override
          protected void setRawResult(Boolean unused) {}
        };

    discarding(task::invoke);

    assertThat(store.kv.now(KEY)).isPresent();
  }

  @Test
  void aCallbackOfADirectExecutorCommitsAlone() {
    discarding(() -> Environment.around(Runnable::run).execute(this::put));

    assertThat(store.kv.now(KEY)).isPresent();
  }

  @Test
  void aCallAfterAnotherInnerCallJoinsToo() {
    discarding(() -> {
      call(tx -> true);
      put();
    });

    assertThat(store.kv.now(KEY)).isEmpty();
  }

  @Test
  void theWriteOfAJoinedCallIsCommittedWithTheBody() {
    AtomicBoolean wasEarly = new AtomicBoolean();
    call(tx -> {
      put();
      wasEarly.set(store.kv.now(KEY).isPresent());
      return true;
    });

    assertThat(wasEarly).isFalse();
    assertThat(store.kv.now(KEY)).isPresent();
  }

  private void discarding(Runnable inner) {
    call(tx -> {
      inner.run();
      tx.discardWrites();
      return true;
    });
  }

  private void put() {
    call(tx -> {
      tx.put(KEY, KEY);
      return true;
    });
  }

  private void call(Stm.Body<Boolean, RuntimeException> body) {
    try {
      stm.call(body);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private final class PutTask extends RecursiveTask<Boolean> {
    @Override
    protected Boolean compute() {
      put();
      return true;
    }
  }

  /** Answers at once, so that a blocking call needs no second thread. */
  private static final class DirectKeyspace implements Keyspace {
    private final Executor direct = Runnable::run;
    final FakeKv kv = new FakeKv(direct);

    @Override
    public FakeKv kv() {
      return kv;
    }

    @Override
    public Txn txn() {
      return new FakeTxn(kv, new Op.Nested(List.of(), List.of(), List.of()));
    }

    @Override
    public Watch watch() {
      throw new UnsupportedOperationException("not needed");
    }

    @Override
    public Leases leases() {
      throw new UnsupportedOperationException("not needed");
    }

    @Override
    public Executor callbackExecutor() {
      return direct;
    }
  }
}
