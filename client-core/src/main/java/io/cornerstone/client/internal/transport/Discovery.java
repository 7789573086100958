package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.client.internal.address.Names;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.internal.environment.BackoffPolicy;
import io.cornerstone.internal.text.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the endpoints of a client to addresses. Names are resolved when the client starts,
 * periodically, and after the failure of a member. A failed lookup does not change the addresses. A
 * member list from the cluster replaces all configured endpoints.
 *
 * <p>Runs on the client loop, unless stated otherwise.
 */
final class Discovery {
  private static final Log LOG = Log.of(Discovery.class);

  /** Time between two lookups of a name. */
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** Minimum time between two lookups, if a member fails. */
  private static final long REFRESH_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

  /** Minimum time between two lookups, if all members fail. */
  private static final long REFRESH_NANOS_MIN_IN_OUTAGE = TimeUnit.SECONDS.toNanos(1);

  private final ClientSeams seams;
  private final BackoffPolicy backoff;
  private final EndpointPool pool;
  private final List<EndpointSpec> specs;
  private final Names names;
  private final Map<EndpointSpec, Source> sources = new LinkedHashMap<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private List<Address> adopted = List.of();
  private boolean closed;

  Discovery(
      ClientSeams seams,
      BackoffPolicy backoff,
      EndpointPool pool,
      List<EndpointSpec> specs,
      Names names) {
    this.seams = seams;
    this.backoff = backoff;
    this.pool = pool;
    this.specs = specs;
    this.names = names;
    for (EndpointSpec spec : specs) {
      if (!(spec instanceof EndpointSpec.Fixed)) {
        sources.put(spec, new Source(spec));
      }
    }
  }

  /**
   * Adds the addresses that need no lookup to the pool and starts to resolve the names. Called
   * once, on any thread.
   */
  void start() {
    pool.set(configured());
    if (!sources.isEmpty()) {
      seams.loop().execute(() -> sources.values().forEach(Source::lookUp));
    }
  }

  /** Runs a task when an endpoint is known, or after the next lookup, even if that fails. */
  void await(Runnable then) {
    if (closed || !pool.isEmpty()) {
      then.run();
    } else {
      waiting.add(then);
    }
  }

  /** Whether the first lookup of each name has ended, even if it has failed. */
  boolean hasTriedAll() {
    return sources.values().stream().allMatch(source -> source.wasTried);
  }

  /** Runs a task when the first lookup of each name has ended. */
  void awaitAll(Runnable then) {
    if (closed || hasTriedAll()) {
      then.run();
    } else {
      waiting.add(() -> awaitAll(then));
    }
  }

  /** Resolves the names again, because a member has failed. Thread-safe. */
  void memberFailed() {
    if (!sources.isEmpty()) {
      seams.loop().execute(() -> sources.values().forEach(Source::lookUpSoon));
    }
  }

  /** Replaces the endpoints by these members. An empty list restores the configured endpoints. */
  void adopt(List<Address> members) {
    adopted = members;
    update();
  }

  boolean hasAdopted() {
    return !adopted.isEmpty();
  }

  /** The state of the lookups, for error messages. Thread-safe. */
  String describe() {
    return specs.stream()
        .map(sources::get)
        .map(source -> source == null ? "" : source.describe())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("; "));
  }

  void close() {
    closed = true;
    sources.values().forEach(source -> source.timer.cancel());
    wake();
  }

  private void update() {
    List<Address> addresses = adopted.isEmpty() ? configured() : adopted;
    if (closed || addresses.isEmpty() || addresses.equals(pool.addresses())) {
      return;
    }
    try {
      pool.set(addresses);
      if (addresses.contains(Address.LOCAL)) { // They change with each step of a deployment.
        LOG.debug("endpoints: {}", addresses);
      } else {
        LOG.info("endpoints: {}", addresses);
      }
    } catch (IllegalArgumentException e) {
      LOG.warn("the endpoints do not change, because {} cannot be used", addresses, e);
    }
  }

  private List<Address> configured() {
    List<Address> addresses = new ArrayList<>();
    for (EndpointSpec spec : specs) {
      Source source = sources.get(spec);
      if (source != null) {
        addresses.addAll(source.found);
      } else if (spec instanceof EndpointSpec.Fixed fixed) {
        addresses.add(fixed.address());
      }
    }
    return addresses;
  }

  private void wake() {
    List<Runnable> all = List.copyOf(waiting);
    waiting.clear();
    all.forEach(Runnable::run);
  }

  /** One name. */
  private final class Source {
    private final EndpointSpec spec;
    private List<Address> found = List.of();
    private Loop.Timer timer = Loop.Timer.NONE;
    private boolean lookingUp;
    private boolean wasTried;
    private long lookedUpAt;
    private int failures;
    private volatile @Nullable String failure;

    Source(EndpointSpec spec) {
      this.spec = spec;
    }

    void lookUpSoon() {
      long pause = pool.hasHealthy() ? REFRESH_NANOS_MIN : REFRESH_NANOS_MIN_IN_OUTAGE;
      if (seams.clock().nanos() - lookedUpAt >= pause) {
        lookUp();
      }
    }

    void lookUp() {
      if (lookingUp || closed) {
        return;
      }
      lookingUp = true;
      timer.cancel();
      seams
          .blocking()
          .execute(() -> {
            try {
              List<Address> addresses = names.lookUp(spec);
              seams.loop().execute(() -> lookedUp(addresses, null));
            } catch (IOException | RuntimeException e) {
              seams.loop().execute(() -> lookedUp(List.of(), e));
            }
          });
    }

    private void lookedUp(List<Address> addresses, @Nullable Exception refused) {
      lookingUp = false;
      wasTried = true;
      lookedUpAt = seams.clock().nanos();
      if (refused == null) {
        if (failures > 0) {
          LOG.info("endpoint {} has recovered and is resolved again", spec);
        }
        failures = 0;
        failure = null;
        // Name servers rotate their answers, so the order has no meaning.
        found = addresses.stream().sorted((a, b) -> a.toString().compareTo(b.toString())).toList();
        update();
      } else {
        failures++;
        failure = "unknown host: the name cannot be resolved: " + refused.getMessage();
        if (failures == 1 && !closed) {
          String what = found.isEmpty() ? "is unreachable" : "keeps its last addresses";
          LOG.warn("endpoint {} {}: {}", spec, what, failure);
        }
      }
      boolean isUrgent = refused != null && pool.isEmpty();
      long pause = isUrgent ? backoff.pauseNanos(failures) : backoff.jittered(REFRESH_NANOS);
      timer = seams.loop().schedule(pause, this::lookUp);
      wake();
    }

    String describe() {
      String why = failure;
      return spec + ": " + (why == null ? "not resolved yet" : why);
    }
  }
}
