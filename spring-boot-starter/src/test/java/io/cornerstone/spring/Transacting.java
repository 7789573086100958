package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/** A bean that runs code in and around transactions. */
class Transacting {
  private final ObjectProvider<Transacting> proxy;

  interface Code {
    void run() throws Exception;

    default void runUnchecked() {
      try {
        run();
      } catch (Exception e) {
        ReflectionUtils.rethrowRuntimeException(e);
      }
    }
  }

  Transacting(ObjectProvider<Transacting> proxy) {
    this.proxy = proxy;
  }

  @Transactional(rollbackFor = Exception.class)
  public void writing(Code code) throws Exception {
    code.run();
  }

  @Transactional(readOnly = true)
  public void reading(Code code) throws Exception {
    code.run();
  }

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public void separate(Code code) throws Exception {
    code.run();
  }

  @Transactional(propagation = Propagation.NESTED)
  public void nested(Code code) throws Exception {
    code.run();
  }

  @Transactional(propagation = Propagation.NOT_SUPPORTED)
  public void suspended(Code code) throws Exception {
    code.run();
  }

  /** Runs code once in each place that only looks like an open transaction. */
  public void eachPlaceWithoutOpenTransaction(Code code) throws Exception {
    Transacting in = proxy.getObject();
    in.reading(code);
    in.writing(() -> in.suspended(code));
    in.writing(() -> onCommit(code));
    in.writing(() ->
        onCommit(() -> {
          in.separate(() -> {});
          code.run();
        }));
    afterCompletion(code);
    afterCompletion(() -> in.writing(code)); // It joins the transaction that has ended.
  }

  /** Runs code once in each kind of open transaction. */
  public void eachOpenTransaction(Code code) throws Exception {
    Transacting in = proxy.getObject();
    in.writing(code);
    in.writing(() -> in.reading(code)); // It joins, so the transaction can still write.
    in.reading(() -> in.separate(code));
    in.writing(() -> {
      in.nested(code);
      in.separate(() -> {});
      code.run();
    });
    in.writing(() -> onCommit(() -> in.separate(code)));
    in.writing(() ->
        TransactionSynchronizationManager.registerSynchronization(
            new TransactionSynchronization() {
              @Override
              public void beforeCommit(boolean readOnly) {
                code.runUnchecked();
              }
            }));
  }

  static void onCommit(Code code) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            code.runUnchecked();
          }
        });
  }

  /** Here the listeners of the phase AFTER_COMMIT run. Spring only logs what they throw. */
  private void afterCompletion(Code code) throws Exception {
    FutureTask<Boolean> task = new FutureTask<>(code::runUnchecked, true);
    proxy
        .getObject()
        .writing(() ->
            TransactionSynchronizationManager.registerSynchronization(
                new TransactionSynchronization() {
                  @Override
                  public void afterCompletion(int status) {
                    task.run();
                  }
                }));
    assertThat(task.get()).isTrue();
  }
}
