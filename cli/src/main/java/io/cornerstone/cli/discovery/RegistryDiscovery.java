package io.cornerstone.cli.discovery;

import io.cornerstone.cli.discovery.Registry.RefusedException;
import io.cornerstone.cli.v2.client.V2Client;
import io.cornerstone.internal.text.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Discovers the initial members through a registry in another cluster, compatible with etcd's v2
 * and v3 discovery. The operator first stores the cluster size there. Each member registers itself
 * and waits, without a timeout, for the others. The members that registered first form the cluster.
 * Failed requests are retried.
 */
public final class RegistryDiscovery {
  private static final Log log = Log.of(RegistryDiscovery.class);
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration RETRY_MIN = Duration.ofSeconds(1);
  private static final Duration RETRY_MAX = Duration.ofSeconds(30);

  private final Consumer<Duration> pause;

  /** A request to the registry. */
  private interface Request<T> {
    T send() throws IOException;
  }

  /** The members registered so far, and the size of the cluster. */
  private record State(int size, List<Registration> members) {
    boolean isWhole() {
      return members.size() >= size;
    }

    List<Registration> founders() {
      return members.subList(0, Math.min(size, members.size()));
    }
  }

  /**
   * @param pause blocks the calling thread for the given time
   */
  public RegistryDiscovery(Consumer<Duration> pause) {
    this.pause = pause;
  }

  /**
   * Registers a member, waits for the others, and returns the value for {@code --initial-cluster}.
   * Blocks. Can be repeated with the same arguments after a failure.
   *
   * @param memberId id of the member, derived from its URLs and the token
   * @param member the member as {@code name=url}
   * @throws IOException with etcd's message, if the cluster is full or its size is missing or
   *     invalid; also if a file of the TLS settings cannot be read
   */
  public String join(RegistrySettings settings, long memberId, String member) throws IOException {
    try (RegistryClient client = new RegistryClient(settings)) {
      return join(new V3Registry(client, settings.token()), memberId, member);
    }
  }

  /** Like {@link #join(RegistrySettings, long, String)}, with the directory of a discovery URL. */
  public String join(V2Client directory, long memberId, String member) throws IOException {
    return join(new V2Registry(directory), memberId, member);
  }

  private String join(Registry registry, long memberId, String member) throws IOException {
    final String key = registry.key(memberId);
    stateWith(registry, key);
    insist(
        "register",
        () -> {
          registry.register(key, member);
          return key;
        });
    log.info("registered for discovery: key={} member={}", key, member);
    State state = stateWith(registry, key);
    int told = 0;
    while (!state.isWhole()) {
      if (state.members().size() != told) {
        told = state.members().size();
        log.info("waiting for peers to register: found={} size={}", told, state.size());
      }
      pause.accept(POLL);
      state = stateWith(registry, key);
    }
    if (state.founders().stream().map(Registration::name).distinct().count() < state.size()) {
      throw new RefusedException("found duplicate name");
    }
    final String cluster =
        state.founders().stream().map(Registration::member).collect(Collectors.joining(","));
    log.info("discovery is complete: members={}", cluster);
    return cluster;
  }

  /** Reads the state; fails if the cluster is complete without this member. */
  private State stateWith(Registry registry, String key) throws IOException {
    final State state = insist("read", () -> read(registry));
    if (state.isWhole() && state.founders().stream().noneMatch(m -> m.key().equals(key))) {
      throw new RefusedException("cluster is full");
    }
    return state;
  }

  private static State read(Registry registry) throws IOException {
    final String size =
        registry.size().orElseThrow(() -> new RefusedException("size key not found"));
    return new State(size(size), registry.members());
  }

  private static int size(String text) throws RefusedException {
    if (!text.matches("0*[1-9][0-9]{0,8}")) {
      throw new RefusedException("size key is bad");
    }
    return Integer.parseInt(text);
  }

  private <T> T insist(String what, Request<T> request) throws IOException {
    Duration wait = RETRY_MIN;
    while (true) {
      try {
        return request.send();
      } catch (RefusedException e) {
        throw e;
      } catch (V2Client.RejectedException e) {
        throw new RefusedException("bad discovery endpoint: " + e.getMessage());
      } catch (IOException e) {
        log.warn(
            "discovery request failed, retrying: step={} pause={} reason={}",
            what,
            wait,
            e.getMessage());
      }
      pause.accept(wait);
      final Duration longer = wait.multipliedBy(2);
      wait = longer.compareTo(RETRY_MAX) < 0 ? longer : RETRY_MAX;
    }
  }
}
