package io.cornerstone.cli.inspect;

import static io.cornerstone.cli.inspect.Reads.await;

import io.cornerstone.cli.inspect.RecipeId.Shape;
import io.cornerstone.client.Client;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.operator.Releases;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds and reads the recipes in a cluster, as far as the client's user may.
 *
 * <p>It has no state, and is thread-safe. Its calls block, so they must not run on the client's
 * callback executor. They throw the client's exceptions unwrapped, and {@link
 * IllegalArgumentException} for a bad limit, cursor, name or id.
 */
public final class Inspector {
  /** The greatest limit of a page. */
  public static final int LIMIT_MAX = 200;

  private static final int READS_AT_ONCE = 50;
  private static final int RECIPES_PER_LISTED_SESSION = 10;
  private static final int RECIPES_PER_SESSION = 1_000;
  private static final int SHOWN_NAME_LENGTH = 60;

  private static final Duration REQUESTER_TTL = Duration.ofSeconds(10);

  private final Client client;
  private final InstantSource clock;

  public Inspector(Client client) {
    this(client, InstantSource.system());
  }

  /**
   * @param clock decides whether work is overdue, and how many permits a limiter has
   */
  public Inspector(Client client, InstantSource clock) {
    this.clock = clock;
    this.client = client;
  }

  /**
   * A page of the recipes that have keys with a prefix, in the order of those keys. In a large
   * store, it steps over long runs of other data: see {@link Page#skipped}.
   *
   * @param cursor empty for the first page
   * @param limit from 1 to {@link #LIMIT_MAX}
   */
  public Page<Recipe> list(String prefix, String cursor, int limit) {
    return list(prefix, cursor, limit, new Search(false, false));
  }

  /** As {@link #list(String, String, int)}, with a choice of what to look for. */
  public Page<Recipe> list(String prefix, String cursor, int limit, Search search) {
    Optional<Cursor> from =
        cursor.isEmpty() ? Optional.empty() : Optional.of(Cursor.decode(cursor));
    Page<RecipeId> ids = new Scan(client, prefix, from, requireLimit(limit), search).run();
    List<String> tooLong = new ArrayList<>();
    List<Recipe> recipes = readAll(ids.items(), tooLong);
    return new Page<>(recipes, ids.next(), ids.skipped(), List.copyOf(tooLong));
  }

  private static String beginning(String name) {
    int[] shown = name.codePoints().limit(SHOWN_NAME_LENGTH).toArray();
    return new String(shown, 0, shown.length) + "...";
  }

  /** The prefixes to list for the recipes whose names start with a text. Jobs lie elsewhere. */
  public List<String> prefixesFor(String start) {
    GetOptions counting = GetOptions.DEFAULT.withCountOnly();
    List<CompletableFuture<Optional<String>>> folders =
        Jobs.folders(start).stream()
            .map(folder ->
                client
                    .kv()
                    .get(KeyRange.prefix(folder), counting)
                    .thenApply(found -> Optional.of(folder).filter(one -> found.count() > 0))
                    .exceptionallyCompose(Inspector::emptyIfDenied))
            .toList();
    return Stream.concat(
            Stream.of(start), folders.stream().flatMap(folder -> await(folder).stream()))
        .toList();
  }

  static int requireLimit(int limit) {
    Arguments.requireInRange(limit, 1, LIMIT_MAX, "the limit");
    return limit;
  }

  /**
   * Those of the recipes that exist and that the user may read.
   *
   * @param tooLong receives the beginning of each name that makes its request too large
   */
  List<Recipe> readAll(List<RecipeId> ids, Collection<String> tooLong) {
    List<Recipe> recipes = new ArrayList<>();
    for (int from = 0; from < ids.size(); from += READS_AT_ONCE) {
      List<RecipeId> part = ids.subList(from, Math.min(ids.size(), from + READS_AT_ONCE));
      List<CompletableFuture<Optional<Recipe>>> reads =
          part.stream().map(id -> read(id).exceptionallyCompose(Inspector::emptyIfDenied)).toList();
      for (int i = 0; i < part.size(); i++) {
        CompletableFuture<Optional<Recipe>> read = reads.get(i);
        unlessTooLong(part.get(i), () -> await(read), tooLong).ifPresent(recipes::add);
      }
    }
    return List.copyOf(recipes);
  }

  private static Optional<Recipe> unlessTooLong(
      RecipeId id, Supplier<Optional<Recipe>> read, Collection<String> tooLong) {
    try {
      return read.get();
    } catch (EtcdException e) {
      if (!SizeErrors.isRequestTooLarge(e)) {
        throw e;
      }
      tooLong.add(beginning(id.name()));
      return Optional.empty();
    }
  }

  /** An empty answer would say that no such recipe exists. */
  private static List<Recipe> refuseIfSkipped(List<Recipe> found, List<String> tooLong) {
    if (found.isEmpty() && !tooLong.isEmpty()) {
      throw new IllegalStateException(
          "the name " + tooLong.get(0) + " is too long for the cluster's limit on a request");
    }
    return List.copyOf(found);
  }

  private static <T> CompletableFuture<Optional<T>> emptyIfDenied(Throwable failure) {
    return Reads.isDenied(failure)
        ? CompletableFuture.completedFuture(Optional.empty())
        : CompletableFuture.failedFuture(failure);
  }

  private CompletableFuture<Optional<Recipe>> read(RecipeId id) {
    return switch (id.shape()) {
      case QUEUE -> Queues.read(client, id, clock.instant());
      case TIMERS -> TimerList.read(client, id, clock.instant());
      case JOB -> Jobs.read(client, id, clock.instant(), false);
      case PARTITIONS -> SharedWork.partitions(client, id);
      case LIMITER -> SharedWork.limiter(client, id, clock);
      case ONCE -> SharedWork.once(client, id);
      case LINE, READ_WRITE, TIMED ->
          keys(id).thenApply(keys -> describe(id, keys).map(Recipe.class::cast));
    };
  }

  private CompletableFuture<Reads.Keys> keys(RecipeId id) {
    return Reads.line(client, id, 0)
        .thenCompose(keys -> {
          if (describe(id, keys).filter(Inspector::isService).isEmpty()) {
            return CompletableFuture.completedFuture(keys);
          }
          return Reads.ranges(client, List.of(KeyRange.prefix(id.name() + "/")), keys.revision())
              .thenApply(all -> keys.with(List.copyOf(all.all().values()), all.isComplete()));
        });
  }

  private static boolean isService(Recipe recipe) {
    return recipe.kinds().equals(List.of(RecipeKind.SERVICE));
  }

  private static Optional<Recipe.Line> describe(RecipeId id, Reads.Keys keys) {
    return Lines.describe(id, keys, List.of());
  }

  /** The recipes with a name, in detail: none, one, or one of each shape. */
  public List<Recipe> show(String name) {
    List<Recipe> recipes = new ArrayList<>();
    List<String> tooLong = new ArrayList<>();
    EtcdException denied = null;
    try {
      for (Shape shape : List.of(Shape.LINE, Shape.READ_WRITE, Shape.QUEUE)) {
        RecipeId id = new RecipeId(shape, name);
        unlessTooLong(id, () -> show(id), tooLong).ifPresent(recipes::add);
      }
    } catch (EtcdException e) {
      if (!Reads.isDenied(e)) {
        throw e;
      }
      denied = e; // The other shapes lie outside of "<name>/".
    }
    recipes.addAll(
        readAll(
            Stream.of(Shape.TIMED, Shape.TIMERS, Shape.PARTITIONS, Shape.LIMITER, Shape.ONCE)
                .map(shape -> new RecipeId(shape, name))
                .toList(),
            tooLong));
    readAll(Jobs.named(name), tooLong).forEach(job -> show(job.id()).ifPresent(recipes::add));
    if (recipes.isEmpty() && denied != null) {
      throw denied;
    }
    return refuseIfSkipped(recipes, tooLong);
  }

  /**
   * The readable jobs with a name. There are several if it can be split into key prefix and name.
   */
  public List<RecipeId> jobs(String name) {
    List<String> tooLong = new ArrayList<>();
    List<Recipe> jobs = readAll(Jobs.named(Arguments.requireName(name)), tooLong);
    return refuseIfSkipped(jobs, tooLong).stream().map(Recipe::id).toList();
  }

  /** A recipe in detail, which adds since when it is held, or the history of a job. */
  public Optional<Recipe> show(RecipeId id) {
    Arguments.requireName(id.name());
    if (id.shape().hasHandOvers()) {
      return timeline(id).current().map(Recipe.class::cast);
    }
    return await(id.shape() == Shape.JOB ? Jobs.read(client, id, clock.instant(), true) : read(id));
  }

  /** Reads a recipe that has hand-overs, in order to follow it. It need not exist yet. */
  public Timeline timeline(RecipeId id) {
    return timeline(id, Map.of());
  }

  /**
   * As {@link #timeline(RecipeId)}.
   *
   * @param observed the times of revisions at which the recipe may have changed hands
   */
  public Timeline timeline(RecipeId id, Map<Long, Instant> observed) {
    if (!id.shape().hasHandOvers()) {
      throw new IllegalArgumentException(id.name() + " has no hand-overs");
    }
    Reads.Keys keys = await(keys(id));
    HoldStarts starts = new HoldStarts(revision -> holdersAt(id, revision));
    return new Timeline(
        id, keys, describe(id, keys).map(line -> starts.of(line, observed)).orElse(Map.of()));
  }

  private Optional<Set<Long>> holdersAt(RecipeId id, long revision) {
    try {
      return Optional.of(
          describe(id, await(Reads.line(client, id, revision))).stream()
              .flatMap(line -> line.holders().stream())
              .map(Participant::token)
              .collect(Collectors.toSet()));
    } catch (CompactedException e) {
      return Optional.empty();
    }
  }

  /**
   * A page of the sessions with a place under a prefix, each with its first few recipes.
   *
   * @param cursor empty for the first page
   */
  public Page<SessionView> sessions(String prefix, String cursor, int limit) {
    LeaseId after = cursor.isEmpty() ? LeaseId.NONE : leaseId(cursor);
    return new Sessions(this, client, prefix)
        .page(after, requireLimit(limit), RECIPES_PER_LISTED_SESSION);
  }

  /** A session with its places under a prefix; empty if it has ended or has none. */
  public Optional<SessionView> session(String prefix, LeaseId lease) {
    return sessionAsPage(prefix, lease).items().stream().findFirst();
  }

  /** As {@link #session}, with the names that were left out. */
  public Page<SessionView> sessionAsPage(String prefix, LeaseId lease) {
    return new Sessions(this, client, prefix).one(lease, RECIPES_PER_SESSION);
  }

  /** Reads the hexadecimal id of a session. */
  public static LeaseId leaseId(String hex) {
    try {
      return new LeaseId(Long.parseUnsignedLong(hex, 16));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("not the hexadecimal id of a session: " + hex, e);
    }
  }

  /** Watches a queue for a time from a second to a minute, and returns its rates. */
  public Optional<QueueRates.Rates> measure(String queue, Duration time) {
    QueueRates rates = new QueueRates(Instant.EPOCH);
    CompletableFuture<Boolean> isWhole = new CompletableFuture<>();
    KeyRange keys = KeyRange.prefix(Arguments.requireName(queue) + "/");
    long revision = await(client.kv().get(keys.key())).revision();
    WatchListener counter =
        new WatchListener() {
          @Override
          public void onEvents(WatchBatch batch) {
            rates.add(batch.events(), Instant.EPOCH);
          }

          @Override
          public void onClosed(WatchEnd end) {
            isWhole.complete(false);
          }
        };
    try (Watcher _ = client.watch().range(keys).from(revision + 1).listen(counter)) {
      if (!await(isWhole.completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS))) {
        throw new IllegalStateException("the cluster has ended the watch of " + queue);
      }
      return rates.of(queue, Instant.EPOCH.plus(time));
    }
  }

  public DeadItems deadLetters(String queue) {
    return new DeadItems(client, Arguments.requireName(queue));
  }

  /**
   * Why no holder of a recipe may be asked to release; empty if one may. Keys are read in the order
   * of their names, so the oldest of a part of them can be a waiter.
   */
  public static Optional<String> whyHoldersAreUnknown(Recipe recipe) {
    return recipe instanceof Recipe.Line && !recipe.isComplete()
        ? Optional.of(recipe.id().name() + " has too many keys to tell who holds it")
        : Optional.empty();
  }

  /**
   * Asks a holder or leader to release, and forces it after the grace period. It has no effect on a
   * successor. This call only blocks while it opens a session.
   *
   * @return whether it released in time; completes when its key is gone, which for a holder that
   *     does not react takes the grace period and one TTL. Cancelling it withdraws the request.
   */
  public CompletableFuture<Boolean> askToRelease(
      Participant holder, String reason, Duration grace) {
    if (grace.isNegative() || grace.isZero()) {
      throw new IllegalArgumentException(
          "the grace period must be positive: " + Durations.text(grace));
    }
    if (holder.mode().equals(TimedLocks.MODE)) {
      throw new IllegalArgumentException(
          "ShedLock has no requests to release; the lock ends with its time, or with its key");
    }
    if (holder.session().isNone()
        || holder.mode().equals("item")
        || holder.mode().equals(Participant.INSTANCE)) {
      throw new IllegalArgumentException("not a hold that can be asked for: " + holder.key().key());
    }
    Session session = await(Session.open(client, REQUESTER_TTL));
    CompletableFuture<Boolean> asked =
        Releases.sendTo(session, holder.key(), new ReleaseRequest(reason, grace));
    CompletableFuture<Boolean> result =
        asked
            .handle((done, failure) -> session)
            .thenCompose(Session::closeAsync)
            .thenCompose(closed -> asked);
    var _ = result.whenComplete((done, failure) -> asked.cancel(true));
    return result;
  }
}
