package io.cornerstone.server.boot.instance;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Registration;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.local.LocalMember;
import io.cornerstone.client.internal.local.LocalPort;
import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.firststart.FoundingPlan;
import io.cornerstone.server.boot.runtime.Listeners;
import io.cornerstone.server.rpc.budget.RequestBudget;
import io.grpc.Attributes;
import io.grpc.ChannelCredentials;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the clients of the instances to the voters, so that instances need only the peer port
 * between them. A client calls its own instance's member without a socket, and the other voters on
 * their peer ports, with the instance's peer credentials. Thread-safe.
 */
final class InstanceClients implements LocalMember {
  private record Server(ServerRun run, List<String> clientUrls) {}

  private final String peerUrl;
  private final Optional<TlsFiles> secret;
  private final ChannelCredentials peerTls;
  private final Supplier<Targets> targets;
  private final Listeners clients = new Listeners();
  private volatile @Nullable Server server;

  InstanceClients(
      String peerUrl,
      Optional<TlsFiles> secret,
      ChannelCredentials peerTls,
      Supplier<Targets> targets) {
    this.peerUrl = peerUrl;
    this.secret = secret;
    this.peerTls = peerTls;
    this.targets = targets;
  }

  /** Lets the requests of clients on a peer port count towards the memory budget. */
  static NettyServerBuilder configure(NettyServerBuilder peerPort) {
    return peerPort.addStreamTracerFactory(RequestBudget.TRACERS);
  }

  Client create(ClientConfig settings) {
    return GrpcClient.start(secret.map(settings::withTls).orElse(settings), this);
  }

  /** Sets the server of the instance's member; null while it has none. */
  void serveBy(@Nullable ServerRun run) {
    server = run == null ? null : new Server(run, FoundingPlan.texts(run.advertisedClientUrls()));
    targetsChanged();
  }

  void targetsChanged() {
    clients.changed();
  }

  boolean hasServer() {
    return server != null;
  }

  /**
   * Returns a method for a client on the peer port; null while the member takes no calls. The
   * service is then unknown, from which the client learns that its request had no effect.
   */
  @Nullable ServerMethodDefinition<?, ?> method(String fullName) {
    final Server own = server;
    final ServerMethodDefinition<?, ?> method =
        own == null ? null : own.run().clientPorts().methodIfOpen(fullName);
    return method == null ? null : withoutCertificate(method);
  }

  /** The certificate of an instance names no user: its clients log in as they do on a voter. */
  private static <Q, R> ServerMethodDefinition<Q, R> withoutCertificate(
      ServerMethodDefinition<Q, R> method) {
    return method.withServerCallHandler(
        (call, headers) -> method.getServerCallHandler().startCall(new Anonymous<>(call), headers));
  }

  private static final class Anonymous<Q, R> extends SimpleForwardingServerCall<Q, R> {
    Anonymous(ServerCall<Q, R> call) {
      super(call);
    }

    @Override
    public Attributes getAttributes() {
      return super.getAttributes().toBuilder().discard(Grpc.TRANSPORT_ATTR_SSL_SESSION).build();
    }
  }

  /** Clients use the instance's own member only while it is a voter that stays. */
  @Override
  public @Nullable LocalPort port() {
    final Server own = server;
    final Targets voters = targets.get();
    return own != null
            && (voters.peerUrls().contains(peerUrl)
                || voters.clientUrls().contains(own.clientUrls().get(0)))
        ? own.run().localPort()
        : null;
  }

  @Override
  public List<String> others() {
    final Server own = server;
    return targets.get().clientUrls().stream()
        .filter(url -> own == null || !own.clientUrls().contains(url))
        .toList();
  }

  @Override
  public Registration onChange(Runnable listener) {
    return clients.add(listener);
  }

  @Override
  public Optional<Peers> peers() {
    return Optional.of(
        new Peers(
            targets.get().peerUrls().stream().filter(url -> !url.equals(peerUrl)).toList(),
            peerTls));
  }
}
