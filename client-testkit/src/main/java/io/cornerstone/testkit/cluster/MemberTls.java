package io.cornerstone.testkit.cluster;

import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.testkit.host.MemberAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Adds TLS to the settings of members: their URLs become {@code https} URLs. Clients verify the
 * members, and members verify each other.
 */
final class MemberTls {
  private MemberTls() {}

  private static List<URI> encrypted(List<URI> urls) {
    return urls.stream().map(url -> URI.create(MemberAddress.encrypted(url.toString()))).toList();
  }

  /** Changes the flags of a process. */
  static List<String> flags(List<String> plain) {
    TlsFiles files = TestCertificates.member();
    List<String> flags = new ArrayList<>();
    flags.add("--cert-file=" + files.certificate().orElseThrow());
    flags.add("--key-file=" + files.key().orElseThrow());
    flags.add("--peer-cert-file=" + files.certificate().orElseThrow());
    flags.add("--peer-key-file=" + files.key().orElseThrow());
    flags.add("--peer-trusted-ca-file=" + TestCertificates.trustedCa());
    flags.add("--peer-client-cert-auth");
    for (String flag : plain) {
      boolean hasUrls = flag.matches("--(listen|advertise|initial)-.*(urls|cluster)=.*");
      flags.add(hasUrls && !flag.contains("-metrics-") ? MemberAddress.encrypted(flag) : flag);
    }
    return flags;
  }

  /** Changes the configuration of a member in this JVM. Keeps its other settings for TLS. */
  static ServerConfig config(ServerConfig plain) {
    TlsFiles files = TestCertificates.member();
    Path certificate = files.certificate().orElseThrow();
    Path key = files.key().orElseThrow();
    TlsConfig peers = plain.peerTls().withCertificate(certificate, key);
    Map<String, List<URI>> members = new LinkedHashMap<>();
    plain.cluster().initialMembers().forEach((name, urls) -> members.put(name, encrypted(urls)));
    return plain
        .withClientTls(plain.clientTls().withCertificate(certificate, key))
        .withPeerTls(peers.withTrustedCa(TestCertificates.trustedCa()))
        .withCluster(plain.cluster().withInitialMembers(members))
        .withListeners(
            plain
                .listeners()
                .withClientUrls(encrypted(plain.listeners().clientUrls()))
                .withAdvertisedClientUrls(encrypted(plain.listeners().advertisedClientUrls()))
                .withPeerUrls(encrypted(plain.listeners().peerUrls()))
                .withAdvertisedPeerUrls(encrypted(plain.listeners().advertisedPeerUrls())));
  }
}
