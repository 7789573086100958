package io.cornerstone.spring.internal.actuator;

import io.cornerstone.client.Client;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.spring.internal.Instrumentation;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** Lists what this instance holds and leads. It sends no request, so it answers in an outage. */
@Endpoint(id = "cornerstone")
public final class HoldsEndpoint implements Instrumentation {
  private static final String ELECTION = "election";

  /** The times at which the current holds began, oldest first. */
  private final Map<Recipe, List<Instant>> holds = new ConcurrentHashMap<>();

  private final Set<Client> observed = ConcurrentHashMap.newKeySet();
  private final Clock clock;

  private record Recipe(String kind, String name) {}

  /** The holds on one recipe, and the time of the oldest. */
  public record Held(String kind, String name, int count, Instant since) {}

  /** The answer of the endpoint. */
  public record Holdings(List<Held> holds, List<Held> leads) implements OperationResponseBody {}

  private final class Observer implements RecipeObserver {
    @Override
    public void holdBegan(String kind, String name) {
      holds.merge(
          new Recipe(kind, name),
          List.of(clock.instant()),
          (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
    }

    @Override
    public void holdEnded(String kind, String name, Duration held, Optional<String> lossCause) {
      Instant began = clock.instant().minus(held);
      holds.computeIfPresent(
          new Recipe(kind, name),
          (recipe, times) -> {
            List<Instant> rest = new ArrayList<>(times);
            rest.remove(
                Collections.min(
                    times, Comparator.comparing(time -> Duration.between(time, began).abs())));
            return rest.isEmpty() ? null : rest;
          });
    }
  }

  HoldsEndpoint(Clock clock) {
    this.clock = clock;
  }

  /** Does nothing for a client that it already observes. */
  @Override
  public void observe(Client client) {
    if (observed.add(client)) {
      var unused = client.observe(new Observer());
    }
  }

  @ReadOperation
  public Holdings holdings() {
    List<Held> all =
        holds.entrySet().stream()
            .map(
                entry ->
                    new Held(
                        entry.getKey().kind(),
                        entry.getKey().name(),
                        entry.getValue().size(),
                        entry.getValue().get(0)))
            .sorted(Comparator.comparing(Held::name).thenComparing(Held::kind))
            .toList();
    return new Holdings(
        all.stream().filter(held -> !held.kind().equals(ELECTION)).toList(),
        all.stream().filter(held -> held.kind().equals(ELECTION)).toList());
  }
}
