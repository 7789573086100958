package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.cli.console.ConsoleCommand;
import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.cli.proxy.command.ProxyCommand;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands with TLS settings that no endpoint uses. */
@Timeout(60)
class UnusedTlsIT {
  @TempDir static Path directory;
  private static EmbeddedServer server;
  private static Path ca;
  private static String loopback;

  /** The host is 127.0.0.1 as one number, which the commands take for another machine. */
  private static String remote;

  @BeforeAll
  static void start() throws Exception {
    ca =
        Files.writeString(directory.resolve("ca.pem"), Pem.text(new TestAuthority().certificate()));
    server = EmbeddedServer.start(ServerConfig.DEFAULT);
    server.ready().join();
    loopback = server.clientUrls().get(0).toString();
    remote = "http://2130706433:" + URI.create(loopback).getPort();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void ctlNamesItsFlagsAndVariables() throws Exception {
    Path secret = Files.writeString(directory.resolve("secret"), "hush-hush-hush-hush");
    Map<String, String> variables =
        Map.of("ETCDCTL_ENDPOINTS", remote, "ETCDCTL_CACERT", ca.toString());

    assertRefused(
        CtlRun.of("get a --endpoints=" + remote + " --cacert=" + ca), "--endpoints", "--cacert");
    assertRefused(
        CtlRun.of("endpoint health --endpoints=" + remote + " --secret-file=" + secret),
        "--endpoints",
        "--secret-file");
    assertRefused(
        CtlRun.of(Ctl::run, List.of("get", "a"), variables, ""),
        "ETCDCTL_ENDPOINTS",
        "ETCDCTL_CACERT");
  }

  @Test
  void makeMirrorNamesTheFlagOfTheDestination() {
    // The source is unusable, so that a mirror without the check ends too.
    String line = "make-mirror --endpoints=nonsense:// --dest-cacert=%s %s";

    assertRefused(CtlRun.of(line.formatted(ca, remote)), "the destination", "--dest-cacert");
  }

  @Test
  void migrateV2NamesTheFlagOfTheOtherServer() {
    String line = "migrate-v2 --endpoints=%s --from-cacert=%s --from=%s";

    CtlRun run = CtlRun.of(line.formatted(loopback, ca, remote.replace("//", "//root:hush@")));

    assertThat(run.exitCode()).isEqualTo(128);
    assertThat(run.err())
        .contains("write https:// in --from, or remove --from-cacert")
        .doesNotContain("hush");
  }

  @Test
  void ctlCallsLoopbackAndEachEndpointOfAMixedList() {
    String options = " --cacert=" + ca + " --endpoints=";
    String mixed = options + loopback + "," + loopback.replace("http:", "https:");

    assertThat(CtlRun.of("put a b --command-timeout=30s" + options + loopback).out())
        .isEqualTo("OK\n");
    assertThat(CtlRun.of("endpoint health" + mixed).out()).contains(loopback + " is healthy");
    assertThat(CtlRun.of("snapshot save " + directory.resolve("db") + mixed).exitCode()).isZero();
  }

  @Test
  void eachCommandRefusesAPlainEndpointBesideAnEncryptedOne() {
    String mixed = "--endpoints=" + loopback.replace("http:", "https:") + "," + remote;
    String taken = "--listen-addr=" + URI.create(loopback).getAuthority();
    List<CtlRun> runs =
        List.of(
            CtlRun.of("endpoint health --cacert=" + ca + " " + mixed),
            CtlRun.of(
                ConsoleCommand::run,
                List.of(mixed, "--cacert=" + ca, "--listen-addr=:x"),
                Map.of(),
                ""),
            CtlRun.of(
                (words, console) -> ProxyCommand.run(words, console.out(), console.err()),
                List.of("start", mixed, "--cacert=" + ca, taken),
                Map.of(),
                ""));

    runs.forEach(run -> assertRefused(run, "--endpoints", "--cacert"));
  }

  @Test
  void theConsoleNamesItsFlags() {
    // The address is unusable, so that a console without the check ends too.
    List<String> flags = List.of("--endpoints=" + remote, "--cacert=" + ca, "--listen-addr=:x");

    assertRefused(CtlRun.of(ConsoleCommand::run, flags, Map.of(), ""), "--endpoints", "--cacert");
  }

  @Test
  void theProxyNamesItsFlags() {
    // The address is in use, so that a proxy without the check ends too.
    String taken = "--listen-addr=" + URI.create(loopback).getAuthority();
    List<String> flags = List.of("start", "--endpoints=" + remote, "--cacert=" + ca, taken);

    CtlRun run =
        CtlRun.of(
            (words, console) -> ProxyCommand.run(words, console.out(), console.err()),
            flags,
            Map.of(),
            "");

    assertRefused(run, "--endpoints", "--cacert");
  }

  @Test
  void theProxyNamesItsJavaCallsAndStartsOnLoopback() throws Exception {
    ProxyConfig config = ProxyConfig.DEFAULT.withMemberTls(TlsFiles.DEFAULT.withTrustedCa(ca));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> GrpcProxy.start(config.withEndpoints(List.of(remote))).close())
        .withMessageContainingAll("withEndpoints", "withMemberTls", "https://");
    GrpcProxy.start(config.withEndpoints(List.of(loopback))).close();
  }

  private static void assertRefused(CtlRun run, String endpoints, String setting) {
    assertThat(run.exitCode()).isNotZero();
    assertThat(run.err()).contains(remote, "https://", "in " + endpoints, "remove " + setting);
  }
}
