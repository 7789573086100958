package io.cornerstone.internal.environment;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The work that runs under the leases of one client. A lease that the client has lost is revoked
 * only when its work has had time to stop, because a successor starts at once. The lease of a
 * closed session is revoked only when its work has ended. Thread-safe.
 */
public final class LeaseWork {
  private final Environment environment;

  @GuardedBy("this")
  private final Set<Piece> running = new LinkedHashSet<>();

  private record Piece(
      long lease, Duration margin, CompletableFuture<?> ended, BooleanSupplier isExempt) {}

  public LeaseWork(Environment environment) {
    this.environment = environment;
  }

  /**
   * Adds work until it has ended. It may take the margin to stop.
   *
   * @param isExempt tells whether the calling thread would wait for the work in vain
   */
  public void add(
      long lease, Duration margin, CompletableFuture<?> ended, BooleanSupplier isExempt) {
    Piece piece = new Piece(lease, margin, ended, isExempt);
    synchronized (this) {
      running.add(piece);
    }
    var _ = ended.thenRun(() -> remove(piece));
  }

  private synchronized void remove(Piece piece) {
    running.remove(piece);
  }

  /** Returns the longest margin of the work under a lease; zero if there is no work. */
  public Duration margin(long lease) {
    return of(lease).stream().map(Piece::margin).max(Duration::compareTo).orElse(Duration.ZERO);
  }

  /** Completes when the work under a lease has ended, or after its {@link #margin}. */
  public CompletableFuture<Void> stopped(long lease) {
    CompletableFuture<Void> stopped =
        ParkingFuture.allOf(
            of(lease).stream().map(Piece::ended).toArray(CompletableFuture<?>[]::new));
    if (!stopped.isDone()) {
      Registration limit = environment.after(margin(lease), () -> stopped.complete(null));
      var _ = stopped.thenRun(limit::close);
    }
    return stopped;
  }

  /** Completes when the work under a lease has ended, except for work that is exempt. */
  public CompletableFuture<Void> ended(long lease) {
    return ParkingFuture.allOf(
        of(lease).stream()
            .filter(piece -> !piece.isExempt().getAsBoolean())
            .map(Piece::ended)
            .toArray(CompletableFuture<?>[]::new));
  }

  private synchronized List<Piece> of(long lease) {
    return running.stream().filter(piece -> piece.lease() == lease).toList();
  }
}
