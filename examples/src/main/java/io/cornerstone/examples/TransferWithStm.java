package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.stm.BlockingTransaction;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.txn.Op;
import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Shows software transactional memory: many concurrent transfers between two accounts, each written
 * as if it ran alone. Conflicting transfers are repeated, so that the total never changes.
 */
final class TransferWithStm {
  private static final StmKey<Long> ANNA = StmKey.of("accounts/anna", Codec.DECIMAL);
  private static final StmKey<Long> BERT = StmKey.of("accounts/bert", Codec.DECIMAL);
  private static final int TRANSFERS = 20;

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(TransferWithStm::run, endpoints);
  }

  static void run(Client client, PrintStream out) {
    client.txn().then(Op.put("accounts/anna", "100"), Op.put("accounts/bert", "0")).commit().join();

    Stm stm = Stm.of(client);
    Callable<Boolean> payment = () -> stm.call(tx -> transfer(tx, 7));
    int done = 0;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> isPaid : threads.invokeAll(Collections.nCopies(TRANSFERS, payment))) {
        done += isPaid.get() ? 1 : 0;
      }
      out.println("transfers of 7 from 100: " + done);
      out.println("left: " + stm.call(TransferWithStm::balances));
    } catch (ExecutionException e) {
      throw new IllegalStateException("a transfer has failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns false and writes nothing if the balance is too low. */
  private static boolean transfer(BlockingTransaction tx, long amount) {
    tx.getAll(List.of(ANNA, BERT)); // Optional: one request instead of one for each get.
    long balance = tx.get(ANNA).orElse(0L);
    if (balance < amount) {
      return false;
    }
    tx.put(ANNA, balance - amount);
    tx.put(BERT, tx.get(BERT).orElse(0L) + amount);
    return true;
  }

  private static String balances(BlockingTransaction tx) {
    return "anna " + tx.get(ANNA).orElse(0L) + ", bert " + tx.get(BERT).orElse(0L);
  }
}
