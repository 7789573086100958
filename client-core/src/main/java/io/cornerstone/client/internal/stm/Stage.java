package io.cornerstone.client.internal.stm;

import io.cornerstone.client.internal.callback.ClientFuture;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The future of a read, or a stage that the user has derived from it. Records how it is used. */
final class Stage<T> extends MailboxFuture<T> {
  private final Mailbox mailbox;
  private final @Nullable Stage<?> parent; // Null for the read.

  /** All stages that derive from the read. They share this queue. */
  private final Queue<Stage<?>> family;

  /** Counts the stages and the calls that receive the outcome. */
  private final AtomicInteger uses = new AtomicInteger();

  private volatile boolean hasChild;
  private volatile boolean hadSeveralDependents;

  /** Whether this stage exists for its effect, and neither for a value nor to see a failure. */
  private volatile boolean isAction;

  private Stage(Mailbox mailbox, @Nullable Stage<?> parent) {
    super(mailbox);
    this.mailbox = mailbox;
    this.parent = parent;
    this.family = parent == null ? new ConcurrentLinkedQueue<>() : parent.family;
  }

  static <T> Stage<T> ofRead(Mailbox mailbox) {
    return new Stage<>(mailbox, null);
  }

  /** This read and all its stages. */
  Stream<Stage<?>> withStages() {
    return Stream.concat(Stream.of(this), family.stream());
  }

  /** The ends of the chains that the user has built on the read. */
  Stream<Stage<?>> lastStages() {
    return family.stream().filter(stage -> !stage.hasChild);
  }

  /** Records uses such as {@code allOf}, which can be seen only before the completion. */
  void noteDependents() {
    lastStages().filter(Stage::isAwaited).forEach(stage -> stage.uses.incrementAndGet());
    withStages().forEach(stage -> stage.hadSeveralDependents = stage.getNumberOfDependents() > 1);
  }

  /** Whether this read feeds a single chain, whose outcome nobody receives. */
  boolean leadsNowhere() {
    return withStages()
        .allMatch(
            stage -> !stage.hadSeveralDependents && stage.uses.get() == (stage.hasChild ? 1 : 0));
  }

  boolean isAwaited() {
    return !isDone() && getNumberOfDependents() > 0;
  }

  /**
   * Whether this is an action that has failed, and no code of the user has received that failure.
   * Another stage may compute a value that the body did not need, or pass its failure on.
   */
  boolean hasUnnoticedFailure() {
    if (!isAction || !hasFailed() || isCancelled() || uses.get() > 0) {
      return false;
    }
    // A branch that only logs inherits a failure that another branch may have handled.
    return parent == null || !parent.hasFailed() || parent.uses.get() == 1;
  }

  boolean hasFailed() {
    return super.isCompletedExceptionally();
  }

  /** A copy whose stages do not count as stages of the user. */
  CompletableFuture<T> untracked() {
    return allOf(this).thenApply(nothing -> join());
  }

  /** The failure of a stage that has failed. */
  Throwable failure() {
    return allOf(this).handle((nothing, failure) -> ClientFuture.unwrap(failure)).join();
  }

  @Override
  boolean beginWait() {
    uses.incrementAndGet();
    return true;
  }

  @Override
  boolean mayDependOn(Future<?> recipient) {
    return parent != null || equals(recipient);
  }

  /** Only the answer of the read. A delivery to a read that is done is an asynchronous stage. */
  @Override
  boolean dependsOn(Future<?> recipient) {
    Stage<?> read = this;
    while (read.parent != null) {
      read = read.parent;
    }
    return read.equals(recipient) && !read.isDone();
  }

  @Override
  public T getNow(T valueIfAbsent) {
    uses.incrementAndGet();
    return super.getNow(valueIfAbsent);
  }

  @Override
  public boolean isCompletedExceptionally() {
    uses.incrementAndGet();
    return hasFailed();
  }

  /** The JDK calls this for the other stage of {@code thenCompose} and {@code thenCombine}. */
  @Override
  public CompletableFuture<T> toCompletableFuture() {
    uses.incrementAndGet();
    return this;
  }

  @Override
  public CompletableFuture<Void> thenAccept(Consumer<? super T> action) {
    return asAction(super.thenAccept(action));
  }

  @Override
  public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> action) {
    return asAction(super.thenAcceptAsync(action));
  }

  @Override
  public CompletableFuture<Void> thenAcceptAsync(Consumer<? super T> action, Executor executor) {
    return asAction(super.thenAcceptAsync(action, executor));
  }

  @Override
  public CompletableFuture<Void> thenRun(Runnable action) {
    return asAction(super.thenRun(action));
  }

  @Override
  public CompletableFuture<Void> thenRunAsync(Runnable action) {
    return asAction(super.thenRunAsync(action));
  }

  @Override
  public CompletableFuture<Void> thenRunAsync(Runnable action, Executor executor) {
    return asAction(super.thenRunAsync(action, executor));
  }

  @Override
  public <U> CompletableFuture<Void> thenAcceptBoth(
      CompletionStage<? extends U> other, BiConsumer<? super T, ? super U> action) {
    return asAction(super.thenAcceptBoth(other, action));
  }

  @Override
  public <U> CompletableFuture<Void> thenAcceptBothAsync(
      CompletionStage<? extends U> other, BiConsumer<? super T, ? super U> action) {
    return asAction(super.thenAcceptBothAsync(other, action));
  }

  @Override
  public <U> CompletableFuture<Void> thenAcceptBothAsync(
      CompletionStage<? extends U> other,
      BiConsumer<? super T, ? super U> action,
      Executor executor) {
    return asAction(super.thenAcceptBothAsync(other, action, executor));
  }

  private static CompletableFuture<Void> asAction(CompletableFuture<Void> child) {
    ((Stage<Void>) child).isAction = true;
    return child;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    Stage<U> child = new Stage<>(mailbox, this);
    family.add(child);
    uses.incrementAndGet();
    hasChild = true;
    return child;
  }
}
