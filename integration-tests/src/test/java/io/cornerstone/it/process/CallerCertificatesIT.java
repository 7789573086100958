package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code certificates.txt} against both ports of our server and of etcd 3.7. */
class CallerCertificatesIT {
  static final String EXEMPT = "the limits of CAs are not enforced on the peer port";

  private final CertificateTable table;
  private final Path files;

  CallerCertificatesIT(@TempDir Path files) throws Exception {
    this.table = new CertificateTable();
    this.files = files;
  }

  /** A CA for servers is proper for the certificate with which a member only accepts calls. */
  @Test
  void cornerstone() throws Exception {
    try (ServerProcess member = start(Target.checkoutJar(), "web-member", "member")) {
      assertThat(member.output()).doesNotContain(EXEMPT);
      awaitLog(
          member,
          "issuer-for-servers",
          "CA \"CN=web\" has an extended key usage without clientAuth");
      awaitLog(
          member,
          "other-domain",
          "CA \"CN=team\" has name constraints that do not permit a.other.test");
      awaitLog(member, "too-deep", "CA \"CN=flat\" has a path length constraint of 0");
      assertTable(member, "only-ours"); // Last, since many refusals throttle the log.
    }
  }

  @Test
  void etcd() throws Exception {
    Optional<RealEtcd> etcd = InstalledEtcd.ofMinor(7);
    assumeTrue(etcd.isPresent(), "the PATH has no etcd 3.7");
    try (ServerProcess member = start(ServerBinary.of(etcd.orElseThrow()), "member", "member")) {
      assertTable(member, "only-etcd");
    }
  }

  @Test
  void aMemberThatBreaksTheLimitsExemptsOnlyItsPeersAndOnlyUntilItRestarts() throws Exception {
    TlsCaller beyondLimits = table.caller("root-for-servers");
    try (ServerProcess member = start(Target.checkoutJar(), "web-member", "web-member")) {
      assertThat(member.output()).contains(EXEMPT, "restart them one by one", "CN=web-root");
      assertThat(beyondLimits.isAdmittedAsPeer(member)).isTrue();
      assertThat(beyondLimits.isAdmittedAsClient(member)).isFalse();
      assertThat(table.caller("unknown-ca").isAdmittedAsPeer(member)).isFalse();

      table.writeIdentity(files.resolve("accepting"), "member");
      table.writeIdentity(files.resolve("calling"), "member");
      assertThat(beyondLimits.isAdmittedAsPeer(member)).isTrue();

      member.kill();
      member.restart();
      assertThat(beyondLimits.isAdmittedAsPeer(member)).isFalse();
      assertThat(table.caller("plain").isAdmittedAsPeer(member)).isTrue();
      assertThat(member.output()).containsOnlyOnce(EXEMPT);
    }
  }

  private ServerProcess start(ServerBinary binary, String acceptsAs, String callsAs)
      throws Exception {
    Path accepting = table.writeIdentity(files.resolve("accepting"), acceptsAs);
    Path calling = table.writeIdentity(files.resolve("calling"), callsAs);
    Path trusted = table.writeTrusted(files.resolve("trusted"));
    List<String> flags = new ArrayList<>(List.of(Target.QUICK));
    for (String port : List.of("--", "--peer-")) {
      flags.add(port + "cert-file=" + accepting);
      flags.add(port + "key-file=" + accepting);
      flags.add(port + "trusted-ca-file=" + trusted);
      flags.add(port + "client-cert-auth");
    }
    flags.add("--peer-client-cert-file=" + calling);
    flags.add("--peer-client-key-file=" + calling);
    flags.add("--peer-skip-client-san-verification"); // It would look up the names in DNS.
    return ServerProcess.start(binary.withTls(), flags.toArray(String[]::new));
  }

  private void assertTable(ServerProcess member, String alsoAdmitted) {
    assertThat(table.callers())
        .extracting(CertificateRow::kind)
        .containsOnly("admitted", "refused", "only-ours", "only-etcd");
    List<String> unexpected = new ArrayList<>();
    for (CertificateRow row : table.callers()) {
      boolean expected = row.kind().equals("admitted") || row.kind().equals(alsoAdmitted);
      TlsCaller caller = table.caller(row.name());
      boolean asClient = caller.isAdmittedAsClient(member);
      boolean asPeer = caller.isAdmittedAsPeer(member);
      if (asClient != expected || asPeer != expected) {
        unexpected.add("%s: client=%s peer=%s".formatted(row.name(), asClient, asPeer));
      }
    }
    assertThat(unexpected).as("unexpected admissions and refusals").isEmpty();
  }

  private void awaitLog(ServerProcess member, String caller, String reason) {
    assertThat(table.caller(caller).isAdmittedAsClient(member)).as(caller).isFalse();
    String inJson = reason.replace("\"", "\\\"");
    Until.holds(
        reason, ServerProcess.PATIENCE, () -> member.output().contains(inJson), member::output);
  }
}
