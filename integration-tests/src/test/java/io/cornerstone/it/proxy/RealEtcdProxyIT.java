package io.cornerstone.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.nio.file.Path;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The proxy before a real etcd, if one is installed. */
class RealEtcdProxyIT extends ProxyFixture {
  @Test
  void reachesAnEtcdThatCreatesItsOwnCertificate() throws Exception {
    assumeTrue(RealEtcd.isAvailable(), "etcd and etcdctl are not installed");
    ServerProcess etcd =
        closing(
            ServerProcess.start(
                ServerBinary.of(RealEtcd.find().orElseThrow()),
                "--heartbeat-interval=10",
                "--election-timeout=100"));
    String url = "https://" + etcd.clientUrl().getAuthority();
    etcd.kill();
    etcd.restartWith("--auto-tls", "--listen-client-urls=" + url, "--advertise-client-urls=" + url);
    Path certificate = etcd.dataDir().resolve("fixtures/client/cert.pem");
    ECPublicKey key = (ECPublicKey) PemFile.publicKey(certificate);
    assertThat(key.getParams().getCurve().getField().getFieldSize()).isEqualTo(521);

    ProxyConfig config =
        ProxyConfig.DEFAULT.withEndpoints(List.of(url)).withMemberVerification(false);
    RawClient client = client(proxy(config).endpoint());
    client.put("key", "value");

    assertThat(client.read("key", "")).containsExactly("value");
  }
}
