package io.cornerstone.client.internal.stm;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** The future of a read, or a stage that the user has derived from it. A body may join both. */
final class Stage<T> extends MailboxFuture<T> {
  private final Mailbox mailbox;
  private final BodyStages body;
  private final Stage<?> read;

  /** Creates a stage of a read, or the read itself if {@code read} is null. */
  Stage(Mailbox mailbox, BodyStages body, @Nullable Stage<?> read) {
    super(mailbox);
    this.mailbox = mailbox;
    this.body = body;
    this.read = read == null ? this : read;
  }

  @Override
  boolean waitRunsTasks() {
    return true;
  }

  @Override
  boolean mayDependOn(Future<?> recipient) {
    return !equals(read) || equals(recipient);
  }

  /** Only the answer of the read. A delivery to a read that is done is an asynchronous stage. */
  @Override
  boolean dependsOn(Future<?> recipient) {
    return read.equals(recipient) && !read.isDone();
  }

  @Override
  public boolean complete(T value) {
    return body.runCompletion(() -> super.complete(value));
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    return body.runCompletion(() -> super.completeExceptionally(failure));
  }

  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    return body.runCompletion(() -> super.cancel(mayInterruptIfRunning));
  }

  @Override
  public Executor defaultExecutor() {
    return task -> body.runStage(this, task);
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new Stage<>(mailbox, body, read);
  }
}
