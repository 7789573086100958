package io.cornerstone.cli.proxy.upstream;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.SerialExecutor;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The members behind the proxy. Calls use the healthy ones in turn. Only the proxy's own probes
 * decide about health, so that no client can make it avoid a member. Thread-safe.
 */
public final class Upstreams implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(250);
  private static final int TICKS_PER_HEALTHY_PROBE = 4;

  /** Errors of requests that were not applied, and that another member may accept. */
  private static final List<EtcdError> TRY_ANOTHER =
      List.of(EtcdError.NO_LEADER, EtcdError.NOT_LEADER, EtcdError.NOT_SUPPORTED_FOR_LEARNER);

  private final Function<URI, Upstream> connect;
  private final AtomicInteger turn = new AtomicInteger();
  private volatile List<Upstream> members = List.of();

  public Upstreams(Function<URI, Upstream> connect) {
    this.connect = connect;
  }

  /** Replaces the members. Those that stay keep their connection. One thread at a time. */
  public void set(List<URI> urls) {
    Map<URI, Upstream> before = new HashMap<>();
    members.forEach(member -> before.put(member.url(), member));
    List<Upstream> after = new ArrayList<>();
    for (URI url : new LinkedHashSet<>(urls)) {
      Upstream known = before.remove(url);
      after.add(known == null ? connect.apply(url) : known);
    }
    members = List.copyOf(after);
    before.values().forEach(Upstream::retire);
  }

  public List<URI> urls() {
    return members.stream().map(Upstream::url).toList();
  }

  /** Lets calls wait until the members have named their cluster. Called before the first call. */
  public void chooseCluster(SerialExecutor executor) {
    if (members.size() > 1) {
      Admission.start(members, executor);
    }
  }

  /** Probes the members until the executor is closed. */
  public void startProbes(SerialExecutor executor) {
    executor.execute(() -> probe(executor, 0));
  }

  private void probe(SerialExecutor executor, long tick) {
    for (Upstream member : members) {
      if (tick % TICKS_PER_HEALTHY_PROBE == 0 || !member.isHealthy()) {
        member.probe();
      }
    }
    executor.schedule(TICK, () -> probe(executor, tick + 1));
  }

  /** Returns the member for a new stream. */
  public Upstream pick() {
    return candidates().get(0);
  }

  /**
   * Returns the healthy members, or else the connected ones, or else all, in round-robin order.
   * Those that {@link Admission} refuses are left out.
   */
  private List<Upstream> candidates() {
    List<Upstream> all = members;
    if (all.size() == 1) {
      return all;
    }
    List<Upstream> best = new ArrayList<>(all);
    best.removeIf(member -> !isUsable(member));
    if (best.isEmpty()) {
      all.stream().filter(one -> one.isConnected() && !one.isRefused()).forEach(best::add);
    }
    if (best.isEmpty()) {
      best.addAll(all);
    }
    Collections.rotate(best, turn.getAndIncrement());
    return best;
  }

  private static boolean isUsable(Upstream member) {
    return member.isHealthy() && member.isAdmitted();
  }

  /** Returns whether there is a connection to any member. */
  public boolean isConnected() {
    return members.stream().anyMatch(member -> member.isConnected() && !member.isRefused());
  }

  /** Returns whether the streams at this member should move to another one. */
  public boolean shouldLeave(Upstream member) {
    return member.keepsFailing()
        && members.stream().anyMatch(other -> other != member && isUsable(other));
  }

  /**
   * Like {@link Upstream#call}. Tries other members only if the request was certainly not applied.
   */
  public CompletableFuture<Reply> call(
      MethodDescriptor<byte[], byte[]> method,
      Metadata headers,
      byte[] request,
      CallOptions options) {
    return attempt(
        candidates().iterator(), member -> member.call(method, headers, request, options));
  }

  private static CompletableFuture<Reply> attempt(
      Iterator<Upstream> members, Function<Upstream, CompletableFuture<Reply>> call) {
    return call.apply(members.next())
        .thenCompose(reply ->
            !reply.isOk()
                    && members.hasNext()
                    && TRY_ANOTHER.stream().anyMatch(error -> Wire.is(reply.status(), error))
                ? attempt(members, call)
                : CompletableFuture.completedFuture(reply));
  }

  @Override
  public void close() {
    members.forEach(Upstream::close);
  }
}
