package io.cornerstone.server.rpc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.caller.Callers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Hashes and checks passwords with bcrypt. That takes 50 ms and more on purpose, so it runs on
 * threads of its own, and the number of waiting requests is limited.
 */
final class Passwords {
  static final int WAITING_MAX = 1000;

  /** bcrypt ignores further bytes. */
  private static final int BYTES_MAX = 72;

  /** These contain the first 72 bytes, even if a pair of surrogates is cut. */
  static final int CHARS_MAX = BYTES_MAX + 1;

  /** A password is longer than bcrypt allows. */
  static final class TooLongException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooLongException() {
      super("bcrypt: password length exceeds 72 bytes"); // etcd's text.
    }
  }

  private final List<Executor> threads;
  private final int cost;
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicInteger next = new AtomicInteger();

  Passwords(LoginOptions options) {
    this.threads = options.passwordThreads();
    this.cost = options.bcryptCost();
  }

  /**
   * Returns the hash of a new password, 60 ASCII characters.
   *
   * @throws TooLongException if it has more than 72 bytes
   */
  CompletableFuture<ByteString> hash(String password) {
    if (password.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
      throw new TooLongException();
    }
    return run(() -> ByteString.copyFromUtf8(Bcrypt.hash(password, cost)));
  }

  /**
   * Returns whether a password matches a hash. Without a hash, the answer is no after the same
   * time, so that the time does not tell which users exist.
   */
  CompletableFuture<Boolean> matches(String password, ByteString hash) {
    return run(() -> {
      if (hash.isEmpty()) {
        Bcrypt.hash(password, cost);
        return false;
      }
      return Bcrypt.matches(password, hash.toStringUtf8());
    });
  }

  private <T> CompletableFuture<T> run(Supplier<T> work) {
    if (waiting.incrementAndGet() > WAITING_MAX) {
      waiting.decrementAndGet();
      throw new RefusedException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    threads
        .get(Math.floorMod(next.getAndIncrement(), threads.size()))
        .execute(() -> {
          waiting.decrementAndGet();
          if (!result.isDone()) { // Its call may have ended while it waited.
            finish(result, work);
          }
        });
    return Callers.cancelWithCall(result);
  }

  private static <T> void finish(CompletableFuture<T> result, Supplier<T> work) {
    try {
      result.complete(work.get());
    } catch (RuntimeException e) {
      result.completeExceptionally(e);
    }
  }
}
