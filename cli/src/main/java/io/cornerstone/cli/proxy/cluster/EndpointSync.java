package io.cornerstone.cli.proxy.cluster;

import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.PlainEndpoints;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.MemberListRequest;
import io.cornerstone.protocol.wire.MemberListResponse;
import io.cornerstone.server.env.SerialExecutor;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Periodically adds the client URLs of the voting members to the configured endpoints. Those stay
 * in use, since members may announce addresses that the proxy cannot reach, or that of the proxy.
 */
public final class EndpointSync {
  private static final Log log = Log.of(EndpointSync.class);

  private final Upstreams members;
  private final OwnCalls calls;
  private final SerialExecutor executor;
  private final Duration interval;
  private final boolean hasTls;
  private final Predicate<URI> isOwnAddress;
  private final List<URI> configured;
  private boolean isFailing;

  public EndpointSync(
      Upstreams members,
      OwnCalls calls,
      SerialExecutor executor,
      Duration interval,
      boolean hasTls,
      Predicate<URI> isOwnAddress) {
    this.members = members;
    this.calls = calls;
    this.executor = executor;
    this.interval = interval;
    this.hasTls = hasTls;
    this.isOwnAddress = isOwnAddress;
    this.configured = members.urls();
  }

  /** Reads the member list until the executor is closed. */
  public void start() {
    var _ =
        calls
            .call(
                ClusterGrpc.getMemberListMethod(),
                MemberListRequest.newBuilder().setLinearizable(true).build())
            .thenAcceptAsync(this::adopt, executor)
            .whenCompleteAsync(
                (any, failure) -> {
                  if (failure != null && !isFailing) {
                    log.warn("cannot read the member list: error={}", failure.getMessage());
                  }
                  isFailing = failure != null;
                  executor.schedule(interval, this::start);
                },
                executor);
  }

  private void adopt(MemberListResponse list) {
    Stream<URI> announced =
        list.getMembersList().stream()
            .filter(member -> !member.getIsLearner())
            .flatMap(member -> member.getClientURLsList().stream())
            .flatMap(url -> usable(url).stream())
            .filter(isOwnAddress.negate());
    List<URI> urls = Stream.concat(configured.stream(), announced).distinct().toList();
    if (!urls.equals(members.urls())) {
      members.set(urls);
      log.info("updated the endpoints: endpoints={}", urls);
    }
  }

  /** Accepts only the schemes of configured endpoints, so that tokens stay encrypted. */
  private Optional<URI> usable(String announced) {
    try {
      URI url = URI.create(EndpointSpec.parseAddress(announced).toString());
      List<String> endpoints = configured.stream().map(URI::toString).toList();
      return configured.stream().anyMatch(known -> known.getScheme().equals(url.getScheme()))
              && PlainEndpoints.mayCall(url.toString(), endpoints, hasTls)
          ? Optional.of(url)
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      log.debug("a member announces an invalid address: url={}", Endpoints.printable(announced));
      return Optional.empty();
    }
  }
}
