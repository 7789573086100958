package io.cornerstone.recipes.grpc;

import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reports the instances of one service to one gRPC channel. Looking up their hosts may block, so it
 * runs on an executor.
 */
final class ServiceNameResolver extends NameResolver {
  private final Service<Endpoint> service;
  private final String name;
  private final SynchronizationContext channel;
  private final Executor lookups;
  private final Slot view = new Slot();
  private final AtomicLong lookupsStarted = new AtomicLong();
  private long lastReported; // The number of a lookup. Used in the channel's context only.
  private volatile Runnable onRefresh = () -> {};

  ServiceNameResolver(
      Service<Endpoint> service, String name, SynchronizationContext channel, Executor lookups) {
    this.service = service;
    this.name = name;
    this.channel = channel;
    this.lookups = lookups;
  }

  /** The last part of the service's name, since an authority has no slashes. */
  @Override
  public String getServiceAuthority() {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  @Override
  public void start(Listener2 listener) {
    onRefresh = () -> {}; // Until the instances are known.
    ServiceView<Endpoint> instances = service.discover();
    view.put(instances::close);
    AtomicBoolean hasEnded = new AtomicBoolean();
    var _ =
        instances
            .ready()
            .thenRun(() -> {
              Runnable lookup = () -> lookups.execute(() -> report(instances, hasEnded, listener));
              onRefresh = lookup;
              instances.listen(changed -> lookup.run());
              lookup.run();
            });
    var _ =
        instances
            .ended()
            .exceptionally(cause -> {
              Status failure = Status.UNAVAILABLE.withCause(cause).withDescription(name);
              channel.execute(() -> {
                hasEnded.set(true);
                // After an error, the channel calls refresh with growing pauses.
                onRefresh = Failures.isClientClosed(cause) ? () -> {} : () -> start(listener);
                listener.onError(failure);
              });
              return null;
            });
  }

  /**
   * Looks up the hosts again: a host may have another address now. After a refusal, follows the
   * service again.
   */
  @Override
  public void refresh() {
    onRefresh.run();
  }

  private void report(ServiceView<Endpoint> view, AtomicBoolean hasEnded, Listener2 listener) {
    long number =
        lookupsStarted.incrementAndGet(); // A later lookup sees the same instances or newer.
    List<EquivalentAddressGroup> addresses =
        view.instances().stream()
            .map(endpoint -> new EquivalentAddressGroup(endpoint.resolve()))
            .toList();
    channel.execute(() -> {
      if (number < lastReported || hasEnded.get()) {
        return; // A later lookup was faster, or a result would cancel the refresh after the
        // end.
      }
      lastReported = number;
      if (addresses.isEmpty()) {
        listener.onError(Status.UNAVAILABLE.withDescription("no instance of " + name));
      } else {
        listener.onResult(result(addresses));
      }
    });
  }

  @SuppressWarnings("deprecation") // The successor is missing in gRPC 1.63.
  private static ResolutionResult result(List<EquivalentAddressGroup> addresses) {
    return ResolutionResult.newBuilder().setAddresses(addresses).build();
  }

  @Override
  public void shutdown() {
    view.close();
  }
}
