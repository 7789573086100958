package io.cornerstone.it.conformance;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.it.proxy.Proxies;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseLeasesRequest;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.LeaseStatus;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The servers that the scripts run against, with one member each. */
enum Target {
  CORNERSTONE,
  /** Cornerstone behind a gRPC proxy. */
  PROXY,
  /** The same with a namespace. */
  NAMESPACE,
  /** The real etcd behind our proxy. */
  PROXIED_ETCD,
  ETCD;

  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** Returns the server that answers. */
  Target server() {
    return this == ETCD || this == PROXIED_ETCD ? ETCD : CORNERSTONE;
  }

  Running start() {
    if (this != server()) {
      Running member = server().start();
      GrpcProxy proxy =
          Proxies.start(
              ProxyConfig.DEFAULT
                  .withEndpoints(List.of(member.channel.authority()))
                  .withNamespace(this == NAMESPACE ? "tenant/" : ""));
      return new Running(
          proxy.endpoint(),
          () -> {
            try (member) {
              proxy.close();
            }
          });
    }
    if (this == CORNERSTONE) {
      TestCluster cluster = TestCluster.start(1);
      return new Running(cluster.endpoints().get(0), cluster);
    }
    Judge judge = Judge.find().orElseThrow();
    // Members in this JVM do not sync either.
    ServerProcess process =
        ServerProcess.start(
            new ServerBinary("etcd", List.of(judge.binary().toString())), "--unsafe-no-fsync");
    Running etcd = new Running(process.clientUrl().toString(), process);
    if (!judge.isOlder()) {
      etcd.awaitStorageVersion();
    }
    return etcd;
  }

  /** A running server and a channel to it. */
  static final class Running implements AutoCloseable {
    private static final long DEADLINE_SECONDS = 20;

    private static final Metadata.Key<String> TOKEN =
        Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final ManagedChannel channel;
    private volatile String token = "";
    private final AutoCloseable server;

    Running(String endpoint, AutoCloseable server) {
      this.server = server;
      this.channel =
          Grpc.newChannelBuilder(
                  URI.create(endpoint).getAuthority(), InsecureChannelCredentials.create())
              .maxInboundMessageSize(Integer.MAX_VALUE)
              .build();
    }

    /** etcd may serve clients before it has set its storage version. */
    private void awaitStorageVersion() {
      var maintenance = MaintenanceGrpc.newBlockingStub(channel);
      Polling.await(
          ServerProcess.PATIENCE,
          "the storage version",
          () ->
              maintenance
                  .status(StatusRequest.getDefaultInstance())
                  .getStorageVersion()
                  .matches("3\\.([6-9]|\\d\\d)\\..*"));
    }

    /** Returns a channel that sends the token, if there is one. */
    Channel channel() {
      if (token.isEmpty()) {
        return channel;
      }
      Metadata headers = new Metadata();
      headers.put(TOKEN, token);
      return ClientInterceptors.intercept(
          channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Sends this token with all further calls; none if it is empty. */
    void sendToken(String token) {
      this.token = token;
    }

    KVGrpc.KVBlockingStub kv() {
      return KVGrpc.newBlockingStub(channel())
          .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }

    /** Revokes all leases and deletes all keys; returns the revision after that. */
    long wipe() {
      LeaseGrpc.LeaseBlockingStub leases = LeaseGrpc.newBlockingStub(channel);
      for (LeaseStatus lease :
          leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesList()) {
        try {
          var _ = leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease.getID()).build());
        } catch (StatusRuntimeException e) {
          if (e.getStatus().getCode() != Status.Code.NOT_FOUND) { // It may have expired by now.
            throw e;
          }
        }
      }
      return kv().deleteRange(
              DeleteRangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build())
          .getHeader()
          .getRevision();
    }

    @Override
    public void close() {
      channel.shutdownNow();
      try {
        server.close();
      } catch (Exception e) {
        throw new IllegalStateException("the server did not stop", e);
      }
    }
  }
}
