package io.cornerstone.testkit.simulation;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.client.internal.address.Names;
import io.cornerstone.client.internal.env.Network;
import io.cornerstone.testkit.simulation.internal.ClientLoop;
import io.cornerstone.testkit.simulation.internal.ProcessExecutor;
import io.cornerstone.testkit.simulation.internal.ProcessThreads;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A simulated client behind one kind of address. It counts its handshakes and requests. */
final class RoutedClient implements Network, Names {
  private static final Metadata.Key<String> HAS_LEADER =
      Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

  enum Route {
    LIST,
    DNS,
    /** Each connection goes to the next address that accepts it. */
    NAME,
    ROUND_ROBIN,
    RANDOM
  }

  final Client client;
  final List<Object> requests = new ArrayList<>();
  int handshakes;

  /** Whether a member that is cut off keeps the streams in silence, as a hung etcd does. */
  boolean keepsStreams;

  /** Changes each request and each response. */
  UnaryOperator<Object> rewrite = UnaryOperator.identity();

  /** Changes the status at the end of each call. */
  UnaryOperator<Status> rewriteEnd = UnaryOperator.identity();

  /** How long each call waits before the member handles it. */
  Duration delay = Duration.ZERO;

  /** The member that gets all further connections, whatever the route. */
  Optional<SimulatedMember> nextConnections = Optional.empty();

  private final World world;
  private final Route route;
  private final List<SimulatedMember> members;
  private final ProcessThreads threads;
  private final ClientConfig config;

  /** The first connection goes to the given member, except with DNS, whose answers are sorted. */
  RoutedClient(World world, Route route, SimulatedMember first) {
    this(world, route, first, ClientConfig.DEFAULT);
  }

  RoutedClient(World world, Route route, SimulatedMember first, ClientConfig settings) {
    this.world = world;
    this.route = route;
    this.members = new ArrayList<>(world.members());
    Collections.rotate(members, -members.indexOf(first));
    this.threads = world.newThreads(route.name());
    this.config =
        settings.withEndpoints(
            switch (route) {
              case LIST -> members.stream().map(SimulatedMember::endpoint).toList();
              case DNS -> List.of("dns:///members.test");
              default -> List.of("http://members.test:2379");
            });
    this.client =
        GrpcClient.start(config, ClientLoop.seams(threads, this), new ProcessExecutor(threads));
  }

  /** Cuts a member off from the other members. Clients still reach it. */
  static void cutOff(World world, SimulatedMember member) {
    for (SimulatedMember other : world.members()) {
      world.cut(member, other);
      world.cut(other, member);
    }
  }

  long count(Class<?> type) {
    return requests.stream().filter(type::isInstance).count();
  }

  void resetCounts() {
    requests.clear();
    handshakes = 0;
  }

  @Override
  public List<Address> lookUp(EndpointSpec spec) {
    return members.stream().map(member -> EndpointSpec.parseAddress(member.endpoint())).toList();
  }

  @Override
  public ManagedChannel connect(String address) {
    return new Counted(
        world.clients().channel(route.name(), threads, config, () -> next(address).host()));
  }

  private SimulatedMember next(String address) {
    handshakes++;
    if (nextConnections.isPresent()) {
      return nextConnections.get();
    }
    SimulatedMember next =
        members.stream()
            .filter(member ->
                switch (route) {
                  case LIST, DNS -> member.endpoint().equals(address);
                  case NAME -> member.isRunning();
                  case ROUND_ROBIN, RANDOM -> true;
                })
            .findFirst()
            .orElse(members.get(0));
    Collections.rotate(
        members,
        route == Route.RANDOM
            ? world.random().nextInt(members.size())
            : -1 - members.indexOf(next));
    return next;
  }

  @SuppressWarnings("unchecked") // A rewrite keeps the type.
  private <T> T rewritten(T message) {
    return (T) rewrite.apply(message);
  }

  private final class Counted extends ManagedChannel {
    private final ManagedChannel inner;

    Counted(ManagedChannel inner) {
      this.inner = inner;
    }

    @Override
    public <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, CallOptions options) {
      return new SimpleForwardingClientCall<>(inner.newCall(method, options)) {
        private boolean isClosed;

        @Override
        public void halfClose() {
          if (delay.isZero()) {
            super.halfClose();
          } else {
            world.events().after(delay.toNanos(), this::halfCloseIfOpen);
          }
        }

        private void halfCloseIfOpen() {
          if (!isClosed) {
            super.halfClose();
          }
        }

        @Override
        public void start(Listener<P> listener, Metadata headers) {
          if (keepsStreams) {
            headers.discardAll(HAS_LEADER);
          }
          super.start(
              new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onMessage(P message) {
                  super.onMessage(rewritten(message));
                }

                @Override
                public void onClose(Status status, Metadata trailers) {
                  isClosed = true;
                  super.onClose(rewriteEnd.apply(status), trailers);
                }
              },
              headers);
        }

        @Override
        public void sendMessage(Q message) {
          requests.add(message);
          super.sendMessage(rewritten(message));
        }
      };
    }

    @Override
    public ConnectivityState getState(boolean connects) {
      return inner.getState(connects);
    }

    @Override
    public void resetConnectBackoff() {
      inner.resetConnectBackoff();
    }

    @Override
    public ManagedChannel shutdown() {
      return inner.shutdown();
    }

    @Override
    public ManagedChannel shutdownNow() {
      return inner.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
      return inner.isShutdown();
    }

    @Override
    public boolean isTerminated() {
      return inner.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return inner.isTerminated();
    }

    @Override
    public String authority() {
      return inner.authority();
    }
  }
}
