package io.cornerstone.client.internal.transport;

import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberListRequest;
import io.cornerstone.protocol.wire.MemberListResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Periodically reads the member list of the cluster and replaces the endpoints by it.
 *
 * <p>A list is adopted only if one of its addresses answers as a member of the same cluster,
 * because members often announce addresses that clients cannot reach, such as localhost. Learners
 * and members that have not started are left out. So are addresses that {@link
 * PlainEndpoints#mayCall} excludes. When no member of an adopted list answers any more, the client
 * returns to the configured endpoints.
 *
 * <p>Runs on the client loop.
 */
final class MemberSync {
  private static final Log LOG = Log.of(MemberSync.class);
  private static final CallSpec<MemberListRequest, MemberListResponse, MemberListResponse> LIST =
      CallSpec.read(ClusterGrpc.getMemberListMethod(), Function.identity());

  private final Transport transport;
  private final List<EndpointSpec> specs;
  private final long intervalNanos;
  private Loop.Timer timer = Loop.Timer.NONE;

  MemberSync(Transport transport, List<EndpointSpec> specs) {
    this.transport = transport;
    this.specs = specs;
    this.intervalNanos = transport.config().memberSyncInterval().toNanos();
  }

  /** Only its records say whether a domain is encrypted, so its addresses stand for it. */
  private Stream<String> urlsOf(EndpointSpec spec) {
    return spec instanceof EndpointSpec.ServiceName
        ? transport.pool().addresses().stream().map(Address::toString)
        : Stream.of(spec.toString());
  }

  /** Schedules the next read, unless the interval is zero. */
  void start() {
    if (intervalNanos > 0 && !transport.isClosed()) {
      timer =
          transport.seams().loop().schedule(transport.backoff().jittered(intervalNanos), this::ask);
    }
  }

  void close() {
    timer.cancel();
  }

  private void ask() {
    whenDone(
        transport.call(LIST, request(true), CallTimeout.byDefault(transport.config())),
        (answer, failure) -> {
          if (answer != null) {
            consider(answer);
          } else {
            failed(String.valueOf(failure));
          }
        });
  }

  private void failed(String why) {
    LOG.debug("cannot read the member list: {}", why);
    if (transport.discovery().hasAdopted() && !transport.pool().hasHealthy()) {
      LOG.warn("no member of the adopted list answers; returning to the configured endpoints");
      transport.discovery().adopt(List.of());
    }
    start();
  }

  private void consider(MemberListResponse answer) {
    List<Address> members = addresses(answer.getMembersList());
    if (members.isEmpty()) {
      LOG.debug("the member list has no usable address");
      start();
    } else if (members.equals(transport.pool().addresses())) {
      start();
    } else {
      adoptIfOneAnswers(members, answer.getHeader().getClusterId(), 0);
    }
  }

  private List<Address> addresses(List<Member> members) {
    List<Address> addresses = new ArrayList<>();
    for (Member member : members) {
      if (!member.getIsLearner() && !member.getName().isEmpty()) {
        member.getClientURLsList().forEach(url -> addUsable(addresses, url));
      }
    }
    return addresses;
  }

  private void addUsable(List<Address> addresses, String url) {
    try {
      Address address = EndpointSpec.parseAddress(url);
      List<String> endpoints = specs.stream().flatMap(this::urlsOf).toList();
      boolean hasTls = !transport.config().tls().equals(TlsFiles.DEFAULT);
      if (PlainEndpoints.mayCall(address.toString(), endpoints, hasTls)) {
        addresses.add(address);
      }
    } catch (IllegalArgumentException e) {
      LOG.debug("a member announces an invalid address: {}", Endpoints.withoutLogin(url), e);
    }
  }

  /** Tries the addresses one by one until one answers. */
  private void adoptIfOneAnswers(List<Address> members, long clusterId, int next) {
    if (next == members.size()) {
      LOG.warn("no announced client address answers; the member list is not adopted: {}", members);
      start();
      return;
    }
    whenDone(
        transport.callAt(
            members.get(next).toString(),
            LIST,
            request(false),
            transport.config().connectTimeout()),
        (answer, failure) -> {
          if (answer != null && answer.getHeader().getClusterId() == clusterId) {
            transport.discovery().adopt(members);
            start();
          } else {
            adoptIfOneAnswers(members, clusterId, next + 1);
          }
        });
  }

  private static MemberListRequest request(boolean linearizable) {
    return MemberListRequest.newBuilder().setLinearizable(linearizable).build();
  }

  private void whenDone(
      ClientFuture<MemberListResponse> future,
      BiConsumer<@Nullable MemberListResponse, @Nullable Throwable> then) {
    CompletableFuture<MemberListResponse> _ =
        future.whenComplete((answer, failure) ->
            transport.seams().loop().execute(() -> then.accept(answer, failure)));
  }
}
