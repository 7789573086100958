package io.cornerstone.internal.net;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.SynchronizationContext.ScheduledHandle;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the host of one channel, each time that a connection has failed. gRPC's own resolver has
 * no deadline, keeps an answer for 30 s on top of the JVM's cache, which only a system property
 * changes, and logs a warning for each failed lookup. It also refuses names such as {@code etcd_1}.
 *
 * <p>At its deadline a lookup counts as failed, so that calls can go elsewhere. Its result is still
 * used when it arrives, so a slow name server works.
 *
 * <p>The state belongs to the synchronization context of the channel.
 */
final class HostResolver extends NameResolver {
  private static final String SCHEME = "host";

  /** The target of channels with this resolver. The resolver itself knows the host. */
  static final String TARGET = SCHEME + ":///member";

  private final String authority;
  private final InetSocketAddress target;
  private final Args args;
  private final HostLookups lookups;
  private final Duration timeout;
  private final HostAddresses addresses;
  private final HostLookups.Waiter waiter;
  private @Nullable Listener2 listener;
  private @Nullable ScheduledHandle deadline; // Null while no lookup is in progress.

  private HostResolver(
      String host,
      int port,
      Args args,
      HostLookups lookups,
      Duration timeout,
      HostAddresses addresses) {
    this.addresses = addresses;
    this.authority = port < 0 ? host : host + ":" + port;
    this.target =
        InetSocketAddress.createUnresolved(
            host.replaceAll("^\\[|]$", ""), port < 0 ? args.getDefaultPort() : port);
    this.args = args;
    this.lookups = lookups;
    this.timeout = timeout;
    this.waiter = found -> args.getSynchronizationContext().execute(() -> resolved(found));
  }

  static NameResolver.Factory factory(
      String host, int port, HostLookups lookups, Duration timeout, HostAddresses addresses) {
    return new NameResolver.Factory() {
      @Override
      public NameResolver newNameResolver(URI target, Args args) {
        return new HostResolver(host, port, args, lookups, timeout, addresses);
      }

      @Override
      public String getDefaultScheme() {
        return SCHEME;
      }
    };
  }

  @Override
  public String getServiceAuthority() {
    return authority;
  }

  @Override
  public void start(Listener2 listener) {
    this.listener = listener;
    if (!addresses.inOrder().isEmpty()) {
      passOn();
    }
    refresh();
  }

  @Override
  public void refresh() {
    if (listener == null || deadline != null) {
      return;
    }
    deadline =
        args.getSynchronizationContext()
            .schedule(
                this::expire,
                timeout.toNanos(),
                TimeUnit.NANOSECONDS,
                args.getScheduledExecutorService());
    lookups.begin(target, args.getProxyDetector(), waiter);
  }

  @Override
  public void shutdown() {
    listener = null;
    endDeadline();
    lookups.leave(target, waiter);
  }

  private void expire() {
    lookups.failed(target, "no answer for " + timeout.toMillis() + " ms");
    report(List.of());
  }

  private void resolved(List<EquivalentAddressGroup> found) {
    endDeadline();
    report(found);
  }

  private void endDeadline() {
    if (deadline != null) {
      deadline.cancel();
      deadline = null;
    }
  }

  /**
   * Passes on a result. A failed lookup keeps earlier addresses. Without any, the empty list fails
   * the waiting calls; unlike an error, gRPC does not log it.
   */
  private void report(List<EquivalentAddressGroup> found) {
    addresses.update(found);
    if (!found.isEmpty() || addresses.inOrder().isEmpty()) {
      passOn();
    }
  }

  @SuppressWarnings("deprecation") // The successor of setAddresses is missing in gRPC 1.63.
  private void passOn() {
    Listener2 channel = listener;
    if (channel != null) {
      channel.onResult(ResolutionResult.newBuilder().setAddresses(addresses.inOrder()).build());
    }
  }
}
