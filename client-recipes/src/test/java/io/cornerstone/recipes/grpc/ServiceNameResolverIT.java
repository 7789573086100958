package io.cornerstone.recipes.grpc;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceRegistration;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.SynchronizationContext;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

@WithCluster(isolation = Isolation.CLUSTER)
class ServiceNameResolverIT {
  /** The cluster itself is the service. */
  @Test
  void channelsFollowTheInstances(TestCluster cluster, Client client) throws Exception {
    String address = URI.create(cluster.endpoints().get(0)).getAuthority();
    ServiceNameResolverProvider provider = new ServiceNameResolverProvider(client);
    NameResolverRegistry.getDefaultRegistry().register(provider);
    ManagedChannel channel =
        Grpc.newChannelBuilder("etcd:///services/kv", InsecureChannelCredentials.create()).build();
    try (SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(60))) {
      KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel);
      assertThatThrownBy(() -> kv.range(RangeRequest.getDefaultInstance()))
          .isInstanceOf(StatusRuntimeException.class)
          .hasMessageContaining("no instance of services/kv");

      Service<Endpoint> service = new Service<>(client, "services/kv", Endpoint.CODEC);
      ServiceRegistration<Endpoint> instance = service.register(sessions, Endpoint.of(address));
      assertThatThrownBy(() ->
              kv.withWaitForReady()
                  .withDeadlineAfter(30, SECONDS)
                  .range(RangeRequest.getDefaultInstance()))
          .extracting(failure -> Status.fromThrowable(failure).getCode())
          .as("the cluster answers that the request has no key")
          .isEqualTo(Status.Code.INVALID_ARGUMENT);
      instance.close();
    } finally {
      channel.shutdownNow();
      NameResolverRegistry.getDefaultRegistry().deregister(provider);
    }
  }

  @Test
  void theDefaultPolicyCallsOneInstanceAndFailsWithoutAny(TestCluster cluster, Client client) {
    ServiceNameResolverProvider provider = new ServiceNameResolverProvider(client);
    NameResolverRegistry.getDefaultRegistry().register(provider);
    ManagedChannel channel =
        Grpc.newChannelBuilder("etcd:///services/two", InsecureChannelCredentials.create()).build();
    try (FaultProxy first = FaultProxy.before(cluster.endpoints().get(0));
        FaultProxy second = FaultProxy.before(cluster.endpoints().get(0))) {
      for (var instance : Map.of("1", first, "2", second).entrySet()) {
        Endpoint address = Endpoint.of(URI.create(instance.getValue().endpoint()).getAuthority());
        Bytes key = Bytes.of("services/two/" + instance.getKey());
        client.kv().put(key, Endpoint.CODEC.encode(address)).join();
      }
      for (int i = 0; i < 10; i++) {
        assertThat(call(channel)).isEqualTo(Status.Code.OK);
      }
      assertThat(List.of(first.connections(), second.connections())).containsExactly(1, 0);

      client.kv().delete(KeyRange.prefix("services/two/")).join();
      cluster.await("a failed call", () -> call(channel) == Status.Code.UNAVAILABLE);
    } finally {
      channel.shutdownNow();
      NameResolverRegistry.getDefaultRegistry().deregister(provider);
    }
  }

  private static Status.Code call(ManagedChannel channel) {
    try {
      var _ =
          KVGrpc.newBlockingStub(channel)
              .withDeadlineAfter(30, SECONDS)
              .range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build());
      return Status.Code.OK;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode();
    }
  }

  @Test
  void aChannelRecoversFromARefusal(TestCluster cluster, Client client) {
    String address = URI.create(cluster.endpoints().get(0)).getAuthority();
    client
        .kv()
        .put(Bytes.of("services/refused/1"), Endpoint.CODEC.encode(Endpoint.of(address)))
        .join();
    TappedClient tapped = new TappedClient(client);
    tapped.failNext("get", new EtcdException(StatusCode.PERMISSION_DENIED, null, "denied"));
    ServiceNameResolverProvider provider = new ServiceNameResolverProvider(tapped.client());
    NameResolverRegistry.getDefaultRegistry().register(provider);
    ManagedChannel channel =
        Grpc.newChannelBuilder("etcd:///services/refused", InsecureChannelCredentials.create())
            .build();
    try {
      KVGrpc.KVBlockingStub kv =
          KVGrpc.newBlockingStub(channel).withWaitForReady().withDeadlineAfter(30, SECONDS);
      assertThatThrownBy(() -> kv.range(RangeRequest.getDefaultInstance()))
          .extracting(failure -> Status.fromThrowable(failure).getCode())
          .as("the cluster answers that the request has no key")
          .isEqualTo(Status.Code.INVALID_ARGUMENT);
    } finally {
      channel.shutdownNow();
      NameResolverRegistry.getDefaultRegistry().deregister(provider);
    }
  }

  @Test
  void readsAndWritesWhatGoProgramsUse() {
    String json = "{\"Op\":0,\"Addr\":\"10.0.0.1:80\",\"Metadata\":{\"weight\":3}}";
    Endpoint endpoint = Endpoint.CODEC.decode(Bytes.of(json));
    assertThat(endpoint).isEqualTo(new Endpoint("10.0.0.1:80", "{\"weight\":3}"));
    assertThat(Endpoint.CODEC.encode(endpoint)).isEqualTo(Bytes.of(json));
    assertThat(Endpoint.CODEC.decode(Bytes.of("{\"Addr\":\"db:5432\"}")))
        .isEqualTo(Endpoint.of("db:5432"));
    for (String bad : List.of("db", "db:", "db:65536")) {
      assertThatThrownBy(() -> Endpoint.of(bad)).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void resolvesHostsAgainWhenTheChannelAsksForIt(Client client) throws Exception {
    client.kv().put("services/moved/1", "{\"Addr\":\"localhost:80\"}").join();
    NameResolver.Args channel =
        NameResolver.Args.newBuilder()
            .setDefaultPort(80)
            .setProxyDetector(target -> null)
            .setServiceConfigParser(new NoServiceConfig())
            .setSynchronizationContext(new SynchronizationContext((thread, failure) -> {}))
            .setOffloadExecutor(client.callbackExecutor())
            .build();
    NameResolver resolver =
        requireNonNull(
            new ServiceNameResolverProvider(client)
                .newNameResolver(URI.create("etcd:///services/moved"), channel));
    BlockingQueue<NameResolver.ResolutionResult> results = new LinkedBlockingQueue<>();
    resolver.start(
        new NameResolver.Listener2() {
          @Override
          public void onResult(NameResolver.ResolutionResult result) {
            results.add(result);
          }

          @Override
          public void onError(Status failure) {}
        });
    assertThat(results.poll(30, SECONDS)).isNotNull();

    for (int i = 0; i < 3; i++) {
      resolver.refresh();
      assertThat(results.poll(30, SECONDS)).isNotNull();
    }
    resolver.shutdown();
  }

  private static final class NoServiceConfig extends NameResolver.ServiceConfigParser {
    @Override
    public NameResolver.ConfigOrError parseServiceConfig(Map<String, ?> config) {
      return NameResolver.ConfigOrError.fromConfig(config);
    }
  }
}
