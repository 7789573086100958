package io.cornerstone.cli.inspect;

import static io.cornerstone.cli.inspect.Reads.await;

import io.cornerstone.cli.inspect.SessionView.Place;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.TimeToLiveResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds sessions and their places, for one call. It starts from the leases. Newer servers show
 * those only to a user who may read all their keys; it then starts from the recipes.
 */
final class Sessions {
  private static final int LEASES_PER_PAGE = 500;
  private static final int LEASES_AT_ONCE = 50;
  private static final int RECIPE_PAGES_MAX = 5;

  private final Inspector inspector;
  private final Client client;
  private final String prefix;
  private final Map<RecipeId, Optional<Recipe>> known = new HashMap<>();
  private final Set<String> tooLong = new LinkedHashSet<>();

  private @Nullable List<Recipe> listed; // Read when a lease is first refused.
  private boolean isListComplete;

  Sessions(Inspector inspector, Client client, String prefix) {
    this.inspector = inspector;
    this.client = client;
    this.prefix = prefix;
  }

  /** The keys in a range that belong to the first leases, as far as the user may see them. */
  static NavigableSet<Bytes> leasedKeys(Client client, KeyRange range) {
    List<LeaseId> leases =
        await(unlessDenied(client.leases().list())).stream()
            .flatMap(all -> all.leases().stream())
            .limit(LEASES_PER_PAGE)
            .toList();
    NavigableSet<Bytes> keys = new TreeSet<>();
    for (int from = 0; from < leases.size(); from += LEASES_AT_ONCE) {
      withKeys(client, leases, from).stream()
          .flatMap(lease -> await(lease).stream())
          .flatMap(lease -> lease.keys().stream())
          .filter(range::contains)
          .forEach(keys::add);
    }
    return keys;
  }

  private static List<CompletableFuture<Optional<TimeToLiveResult>>> withKeys(
      Client client, List<LeaseId> leases, int from) {
    return leases.subList(from, Math.min(leases.size(), from + LEASES_AT_ONCE)).stream()
        .map(lease -> unlessDenied(client.leases().timeToLive(lease, true)))
        .toList();
  }

  private static <T> CompletableFuture<Optional<T>> unlessDenied(CompletableFuture<T> call) {
    return call.thenApply(Optional::of)
        .exceptionallyCompose(failure ->
            Reads.isDenied(failure)
                ? CompletableFuture.completedFuture(Optional.empty())
                : CompletableFuture.failedFuture(failure));
  }

  /** The sessions with an id after {@code after}, in the order of their ids. */
  Page<SessionView> page(LeaseId after, int limit, int recipesMax) {
    Comparator<LeaseId> order = (a, b) -> Long.compareUnsigned(a.value(), b.value());
    List<LeaseId> leases =
        allLeases().stream().filter(one -> order.compare(one, after) > 0).sorted(order).toList();
    List<SessionView> views = new ArrayList<>();
    int done = 0;
    while (done < Math.min(leases.size(), LEASES_PER_PAGE) && views.size() < limit) {
      for (CompletableFuture<Optional<TimeToLiveResult>> read : withKeys(client, leases, done)) {
        if (views.size() < limit) {
          view(leases.get(done++), await(read), recipesMax).ifPresent(views::add);
        }
      }
    }
    Optional<String> next =
        done < leases.size() ? Optional.of(leases.get(done - 1).hex()) : Optional.empty();
    return new Page<>(List.copyOf(views), next, List.of(), List.copyOf(tooLong));
  }

  private List<LeaseId> allLeases() {
    return await(unlessDenied(client.leases().list()))
        .map(all -> all.leases())
        .orElseGet(() ->
            listed().stream()
                .flatMap(recipe -> recipe.participants().stream())
                .map(Participant::session)
                .distinct()
                .toList());
  }

  Page<SessionView> one(LeaseId lease, int recipesMax) {
    Optional<SessionView> view =
        view(lease, await(unlessDenied(client.leases().timeToLive(lease, true))), recipesMax);
    return new Page<>(view.stream().toList(), Optional.empty(), List.of(), List.copyOf(tooLong));
  }

  private Optional<SessionView> view(
      LeaseId lease, Optional<TimeToLiveResult> withKeys, int recipesMax) {
    List<RecipeId> ids = withKeys.map(this::recipesOf).orElse(List.of());
    List<Recipe> recipes =
        withKeys.isPresent() ? read(ids.stream().limit(recipesMax).toList()) : listed();
    List<Place> places = new ArrayList<>();
    for (Recipe recipe : recipes) {
      recipe.participants().stream()
          .filter(one -> one.session().equals(lease))
          .forEach(one -> places.add(new Place(recipe.id(), recipe.kinds(), one)));
    }
    if (places.isEmpty()) {
      return Optional.empty();
    }
    TimeToLiveResult time = withKeys.orElseGet(() -> await(client.leases().timeToLive(lease)));
    return time.remaining()
        .map(remaining ->
            new SessionView(
                lease,
                places.stream().flatMap(at -> at.participant().identity().stream()).findFirst(),
                time.granted(),
                remaining,
                List.copyOf(places),
                withKeys.isPresent() ? ids.size() <= recipesMax : isListComplete));
  }

  private List<RecipeId> recipesOf(TimeToLiveResult lease) {
    Bytes start = Bytes.of(prefix);
    Set<RecipeId> ids = new LinkedHashSet<>();
    lease.keys().stream()
        .filter(key -> key.startsWith(start) && !RecipeKeys.isBeside(key))
        .sorted()
        .forEach(key -> ids.addAll(RecipeKeys.of(key)));
    // An instance can have hundreds of jobs, which must not hide its locks.
    return ids.stream()
        .sorted(Comparator.comparing(id -> id.shape() == RecipeId.Shape.JOB))
        .toList();
  }

  /** etcd 3.4 names all keys of a lease to anybody; those that the user may not read drop out. */
  private List<Recipe> read(List<RecipeId> ids) {
    List<RecipeId> missing = ids.stream().filter(id -> !known.containsKey(id)).toList();
    missing.forEach(id -> known.put(id, Optional.empty()));
    inspector
        .readAll(missing, tooLong)
        .forEach(recipe -> known.put(recipe.id(), Optional.of(recipe)));
    return ids.stream().flatMap(id -> known.getOrDefault(id, Optional.empty()).stream()).toList();
  }

  private List<Recipe> listed() {
    if (listed == null) {
      listed = new ArrayList<>();
      Optional<String> cursor = Optional.of("");
      try {
        for (int pages = 0; pages < RECIPE_PAGES_MAX && cursor.isPresent(); pages++) {
          Page<Recipe> page = inspector.list(prefix, cursor.get(), Inspector.LIMIT_MAX);
          listed.addAll(page.items());
          tooLong.addAll(page.tooLong());
          cursor = page.next();
        }
      } catch (EtcdException e) {
        listed = null;
        throw e;
      }
      isListComplete = cursor.isEmpty();
    }
    return listed;
  }
}
