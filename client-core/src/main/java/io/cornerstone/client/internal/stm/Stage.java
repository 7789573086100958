package io.cornerstone.client.internal.stm;

import io.cornerstone.client.internal.callback.ClientFuture;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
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

  private final AtomicInteger children = new AtomicInteger();

  /** Whether this stage exists for its effect, and neither for a value nor to see a failure. */
  private volatile boolean isAction;

  /** Whether this stage shows a failure to the user, although it then fails too. */
  private volatile boolean isObserver;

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
    return family.stream().filter(stage -> stage.children.get() == 0);
  }

  /** Records uses such as {@code allOf}, which can be seen only before the completion. */
  void noteDependents() {
    withStages()
        .filter(stage -> stage.userDependents() > stage.children.get())
        .forEach(stage -> stage.uses.incrementAndGet());
  }

  /** Whether this read feeds a single chain, whose outcome nobody receives. */
  boolean leadsNowhere() {
    return withStages().allMatch(stage -> stage.children.get() <= 1 && !stage.isReceived());
  }

  /** Whether the outcome goes to more than the stages that derive from this one. */
  private boolean isReceived() {
    return uses.get() > children.get();
  }

  /** Whether {@code allOf} or the like waits for this stage. Its own stages cannot be followed. */
  boolean hasHiddenStages() {
    return userDependents() > uses.get();
  }

  boolean isAwaited() {
    return userDependents() > 0;
  }

  /**
   * The actions of this read that have failed, if no code of the user has received that failure on
   * any branch. Another stage may compute a value that the body did not need.
   */
  Stream<Stage<?>> unnoticedFailures() {
    Map<Stage<?>, Stage<?>> origins = new LinkedHashMap<>(); // Where each failure has begun.
    Set<Stage<?>> noticed = new HashSet<>();
    for (Stage<?> stage : withStages().toList()) { // A parent comes before its children.
      Stage<?> inherited = stage.parent == null ? null : origins.get(stage.parent);
      boolean hasFailed = stage.hasFailed();
      if (inherited != null && (!hasFailed || (stage.isObserver && stage.children.get() == 0))) {
        noticed.add(inherited);
      } else if (hasFailed) {
        Stage<?> origin = inherited == null ? stage : inherited;
        origins.put(stage, origin);
        if (stage.isReceived() || stage.isCancelled()) {
          noticed.add(origin);
        }
      }
    }
    return origins.keySet().stream()
        .filter(stage -> stage.isAction && !noticed.contains(origins.get(stage)));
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

  @Override
  public CompletableFuture<Void> runAfterBoth(CompletionStage<?> other, Runnable action) {
    return asAction(super.runAfterBoth(other, action));
  }

  @Override
  public CompletableFuture<Void> runAfterBothAsync(CompletionStage<?> other, Runnable action) {
    return asAction(super.runAfterBothAsync(other, action));
  }

  @Override
  public CompletableFuture<Void> runAfterBothAsync(
      CompletionStage<?> other, Runnable action, Executor executor) {
    return asAction(super.runAfterBothAsync(other, action, executor));
  }

  @Override
  public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
    return asObserver(super.whenComplete(action));
  }

  @Override
  public CompletableFuture<T> whenCompleteAsync(BiConsumer<? super T, ? super Throwable> action) {
    return asObserver(super.whenCompleteAsync(action));
  }

  @Override
  public CompletableFuture<T> whenCompleteAsync(
      BiConsumer<? super T, ? super Throwable> action, Executor executor) {
    return asObserver(super.whenCompleteAsync(action, executor));
  }

  private CompletableFuture<T> asObserver(CompletableFuture<T> child) {
    ((Stage<T>) child).isObserver = true;
    return child;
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
    children.incrementAndGet();
    return child;
  }
}
