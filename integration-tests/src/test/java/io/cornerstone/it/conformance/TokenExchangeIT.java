package io.cornerstone.it.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.JwtConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Our server and a real etcd with the same key accept each other's signed tokens. */
class TokenExchangeIT {
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"PS256, RSA, 2048", "ES512, EC, 521", "EdDSA, Ed25519, 255", "HS256, RSA, 2048"})
  void tokensAreValidOnBothServers(String method, String algorithm, int keySize) throws Exception {
    final Optional<Judge> judge = Judge.find();
    Assumptions.assumeTrue(judge.isPresent(), Judge.MISSING);
    Assumptions.assumeFalse(
        method.equals("EdDSA") && judge.orElseThrow().isOlder(), "etcd has EdDSA from 3.6 on");
    final Path key = writeKey(algorithm, keySize);
    try (ServerProcess etcd =
            ServerProcess.start(
                new ServerBinary("etcd", List.of(judge.orElseThrow().binary().toString())),
                "--auth-token=jwt,sign-method=%s,priv-key=%s".formatted(method, key),
                "--bcrypt-cost=4",
                "--heartbeat-interval=20",
                "--election-timeout=200");
        EmbeddedServer ours =
            EmbeddedServer.start(
                ServerConfig.DEFAULT.withAccess(
                    AccessConfig.DEFAULT
                        .withJwt(JwtConfig.of(method).withPrivateKey(key))
                        .withBcryptCost(4)))) {
      ours.ready().join();
      final ManagedChannel here = channel(ours.clientUrls().get(0));
      final ManagedChannel there = channel(etcd.clientUrl());
      try {
        final String ourToken = login(here);
        final String theirToken = login(there);
        put(here, theirToken);
        put(there, ourToken);
        refusesOldTokens(here, theirToken);
      } finally {
        here.shutdownNow();
        there.shutdownNow();
      }
    }
  }

  private Path writeKey(String algorithm, int keySize)
      throws GeneralSecurityException, IOException {
    final KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(keySize);
    final byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
    return Files.writeString(
        directory.resolve("key.pem"),
        "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
            .formatted(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key)));
  }

  private static ManagedChannel channel(URI url) {
    return Grpc.newChannelBuilder(url.getAuthority(), InsecureChannelCredentials.create()).build();
  }

  private static String login(Channel channel) {
    final AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(channel);
    auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("pw").build());
    auth.userGrantRole(
        AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    auth.authEnable(AuthEnableRequest.getDefaultInstance());
    return auth.authenticate(
            AuthenticateRequest.newBuilder().setName("root").setPassword("pw").build())
        .getToken();
  }

  private static void put(Channel channel, String token) {
    final ByteString text = ByteString.copyFromUtf8("a");
    assertThat(
            KVGrpc.newBlockingStub(with(token, channel))
                .put(PutRequest.newBuilder().setKey(text).setValue(text).build())
                .getHeader()
                .getRevision())
        .isEqualTo(2);
  }

  private static void refusesOldTokens(Channel channel, String token) {
    AuthGrpc.newBlockingStub(with(token, channel))
        .userAdd(AuthUserAddRequest.newBuilder().setName("ann").setPassword("pw").build());
    assertThatThrownBy(() -> put(channel, token))
        .hasMessageEndingWith(EtcdError.AUTH_OLD_REVISION.message());
  }

  private static Channel with(String token, Channel channel) {
    final Metadata headers = new Metadata();
    headers.put(TOKEN, token);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }
}
