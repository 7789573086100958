package io.cornerstone.testkit.simulation;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.env.Network;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.testkit.simulation.internal.ClientLoop;
import io.cornerstone.testkit.simulation.internal.ProcessExecutor;
import io.cornerstone.testkit.simulation.internal.ProcessThreads;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;

/** Counts the messages of simulated clients. Renewals do not count, and probes only as bytes. */
public final class Traffic {
  private long requests;
  private long events;
  private long watchRequests;
  private long bytes;

  /**
   * @param watchRequests those that start or cancel a watcher, which {@code requests} leaves out
   * @param bytes in both directions
   */
  public record Counts(double requests, double events, double watchRequests, double bytes) {
    public Counts per(double units) {
      return new Counts(requests / units, events / units, watchRequests / units, bytes / units);
    }

    @Override
    public String toString() {
      return "%7.1f requests %7.1f events %6.1f watch requests %9.0f bytes"
          .formatted(requests, events, watchRequests, bytes);
    }
  }

  /** Returns the counts since the last call. */
  public Counts take() {
    Counts counts =
        new Counts((double) requests, (double) events, (double) watchRequests, (double) bytes);
    requests = 0;
    events = 0;
    watchRequests = 0;
    bytes = 0;
    return counts;
  }

  public Client connect(World world, SimulatedProcess process, SimulatedCluster cluster) {
    ClientConfig config = ClientConfig.DEFAULT.withEndpoints(cluster.endpoints());
    ProcessThreads threads = process.threads();
    Network network = world.clients().of(process.name(), threads, config);
    Client client =
        GrpcClient.start(
            config,
            ClientLoop.seams(threads, address -> new Counted(network.connect(address))),
            new ProcessExecutor(threads));
    var _ =
        client.observe(
            new ClientObserver() {
              @Override
              public CallObserver callStarted(String method) {
                requests += isCounted(method) ? 1 : 0;
                return CallObserver.NONE;
              }
            });
    return client;
  }

  private static boolean isCounted(String method) {
    return !method.contains("Maintenance/") && !method.endsWith("/LeaseKeepAlive");
  }

  private byte[] count(InputStream message) {
    try (message) {
      byte[] encoded = message.readAllBytes();
      bytes += encoded.length;
      return encoded;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void countWatchRequest(byte[] encoded) {
    try {
      WatchRequest request = WatchRequest.parseFrom(encoded);
      watchRequests += request.hasCreateRequest() || request.hasCancelRequest() ? 1 : 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void countWatchResponse(byte[] encoded) {
    try {
      WatchResponse response = WatchResponse.parseFrom(encoded);
      events += response.getEventsCount();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private <T> Marshaller<T> counting(Marshaller<T> inner, MethodDescriptor<?, ?> method) {
    return new Marshaller<>() {
      @Override
      public InputStream stream(T request) {
        byte[] encoded = count(inner.stream(request));
        if (method.getFullMethodName().endsWith("/Watch")) {
          countWatchRequest(encoded);
        }
        return new ByteArrayInputStream(encoded);
      }

      @Override
      public T parse(InputStream response) {
        byte[] encoded = count(response);
        if (method.getFullMethodName().endsWith("/Watch")) {
          countWatchResponse(encoded);
        }
        return inner.parse(new ByteArrayInputStream(encoded));
      }
    };
  }

  private final class Counted extends ManagedChannel {
    private final ManagedChannel inner;

    Counted(ManagedChannel inner) {
      this.inner = inner;
    }

    @Override
    public <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, CallOptions options) {
      if (!isCounted(method.getFullMethodName())) {
        return inner.newCall(method, options);
      }
      Marshaller<Q> sent = counting(method.getRequestMarshaller(), method);
      Marshaller<P> received = counting(method.getResponseMarshaller(), method);
      return inner.newCall(method.toBuilder(sent, received).build(), options);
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
