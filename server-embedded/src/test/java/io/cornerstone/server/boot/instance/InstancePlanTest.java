package io.cornerstone.server.boot.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import io.cornerstone.internal.net.SrvRecord;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.StorageConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.instance.SeedLookup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The addresses and the security of an instance. Names come from a fake resolver. */
class InstancePlanTest {
  private static final String SECRET = "0123456789abcdef";
  private static final SeedLookup.Resolver RESOLVER =
      new SeedLookup.Resolver() {
        @Override
        public List<InetAddress> addresses(String host) throws IOException {
          if (host.equals("unknown")) {
            throw new UnknownHostException(host);
          }
          if (host.equals("peers6")) {
            return List.of(InetAddresses.forString("::1"));
          }
          if (host.matches(
              "(my|other)host")) { // Debian maps the name of the machine itself to 127.0.1.1.
            return List.of(
                InetAddresses.forString(host.equals("myhost") ? "127.0.1.1" : "192.0.2.1"));
          }
          return (InetAddresses.isInetAddress(host)
                  ? Stream.of(host)
                  : Stream.of("127.0.0.3", "::1", "127.0.0.2"))
              .map(InetAddresses::forString)
              .toList();
        }

        @Override
        public List<SrvRecord> services(String name) {
          return List.of(new SrvRecord("b." + name, 2, 0, 0), new SrvRecord("a." + name, 1, 0, 0));
        }
      };

  private static InstancePlan plan(JoinConfig join, ServerConfig config) {
    return new InstancePlan(join, config, RESOLVER);
  }

  private static Seeds seeds(String addresses) throws IOException {
    return plan(JoinConfig.of(addresses).withSecret(SECRET), ServerConfig.DEFAULT)
        .lookup()
        .resolve();
  }

  private static ServerConfig listening(String peerUrl) {
    return ServerConfig.DEFAULT.withListeners(
        ListenerConfig.DEFAULT.withPeerUrls(List.of(URI.create(peerUrl))));
  }

  @Test
  void onlyAListIsFixed() throws IOException {
    assertThat(seeds("b:1, [::1]:2"))
        .isEqualTo(new Seeds(List.of("https://b:1", "https://[::1]:2"), true));
    assertThat(seeds("peers:7"))
        .isEqualTo(new Seeds(List.of("https://127.0.0.2:7", "https://127.0.0.3:7"), false));
    assertThat(seeds("srv://x"))
        .isEqualTo(new Seeds(List.of("https://a.x:1", "https://b.x:2"), false));
  }

  @Test
  void anInstanceTriesTheAddressesOfItsMachineAndThenAFreePort() {
    assertThat(plan(JoinConfig.of("peers:7").withSecret(SECRET), ServerConfig.DEFAULT).peerUrls())
        .map(URI::toString)
        .containsExactly("https://127.0.0.2:7", "https://127.0.0.3:7", "https://127.0.0.2:0");
  }

  @Test
  void theUrlsOfAnIpv6AddressNeedNoSetting() {
    final InstancePlan plan =
        plan(JoinConfig.of("peers6:7").withSecret(SECRET), ServerConfig.DEFAULT);

    final ServerConfig config = plan.listeningOn(plan.peerUrls().get(0));

    assertThat(config.listeners().advertisedPeerUrls()).hasToString("[https://[::1]:7]");
    assertThat(config.listeners().clientUrls()).hasToString("[https://[::1]:0]");
  }

  /** The first pod of a service. With two addresses, it cannot know which one DNS will list. */
  @Test
  void anInstanceWhoseNameListsNothingYetListensOnAllInterfaces() {
    assertThat(plan(JoinConfig.of("unknown:7").withSecret(SECRET), ServerConfig.DEFAULT).peerUrls())
        .hasToString("[https://0.0.0.0:7]");
  }

  @Test
  void aNameThatIsLoopbackOnlyHereIsServedOnAllInterfaces() {
    final InstancePlan plan =
        plan(JoinConfig.of("myhost:7,otherhost:7").withSecret(SECRET), ServerConfig.DEFAULT);

    final ServerConfig config = plan.listeningOn(plan.peerUrls().get(0));

    assertThat(config.listeners().peerUrls()).hasToString("[https://0.0.0.0:7]");
    assertThat(config.listeners().advertisedPeerUrls()).hasToString("[https://myhost:7]");
  }

  @Test
  void aSecretEncryptsAllUrlsAndCompactionIsOn() {
    final InstancePlan plan =
        plan(JoinConfig.of("peers:7").withSecret(SECRET), listening("http://127.0.0.2:7"));

    final ServerConfig config = plan.listeningOn(plan.peerUrls().get(0));

    assertThat(config.listeners().advertisedPeerUrls()).hasToString("[https://127.0.0.2:7]");
    assertThat(config.listeners().clientUrls()).hasToString("[https://127.0.0.2:0]");
    assertThat(config.name()).isEqualTo("127.0.0.2:7");
    assertThat(config.maintenance().historyKept()).hasMinutes(5);
  }

  @Test
  void aRetentionOfZeroDiffersFromNone() {
    final JoinConfig join = JoinConfig.of("127.0.0.1:7");
    final ServerConfig unset = listening("http://127.0.0.1:7");
    final ServerConfig zero = unset.withMaintenance(unset.maintenance().withRevisionsKept(0));
    final URI url = URI.create("http://127.0.0.1:7");

    assertThat(plan(join, unset).listeningOn(url).maintenance().compactsWhenFull()).isTrue();
    assertThat(plan(join, zero).listeningOn(url).maintenance()).isSameAs(zero.maintenance());
  }

  @Test
  void onlyLoopbackNeedsNeitherSecretNorCertificate() {
    final JoinConfig loopback = JoinConfig.of("localhost:1,127.0.0.1:2,[::1]:3");
    assertThat(plan(loopback, ServerConfig.DEFAULT).lookup().scheme()).isEqualTo("http");

    assertRefused(JoinConfig.of("peers:7"), ServerConfig.DEFAULT);
    assertRefused(JoinConfig.of("srv://x"), ServerConfig.DEFAULT);
    assertRefused(loopback, listening("http://0.0.0.0:1"));
  }

  @Test
  void aCertificateCountsOnlyIfCallersAreChecked() {
    final JoinConfig join = JoinConfig.of("peers:7");
    final TlsConfig own = TlsConfig.DEFAULT.withCertificate(Path.of("cert"), Path.of("key"));
    final TlsConfig checking = own.withTrustedCa(Path.of("ca"));

    assertRefused(join, ServerConfig.DEFAULT.withPeerTls(own));
    assertRefused(join, listening("http://127.0.0.2:7").withPeerTls(checking));
    assertThat(plan(join, ServerConfig.DEFAULT.withPeerTls(checking)).lookup().scheme())
        .isEqualTo("https");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://127.0.0.2:7", "https://192.0.2.1:7"})
  void besidePeerCertificatesAChosenClientPortChecksItsCallers(String peerUrl) {
    final TlsConfig own = TlsConfig.DEFAULT.withCertificate(Path.of("cert"), Path.of("key"));
    final TlsConfig checking = own.withTrustedCa(Path.of("ca"));
    final ServerConfig config =
        listening(peerUrl)
            .withPeerTls(checking)
            .withStorage(StorageConfig.DEFAULT.withDataDir(Path.of("data")));

    for (TlsConfig open :
        List.of(own, TlsConfig.DEFAULT, TlsConfig.DEFAULT.withTrustedCa(Path.of("ca")))) {
      assertThatThrownBy(() -> clientUrls(config.withClientTls(open)))
          .isInstanceOf(ServerStartException.class)
          .hasMessageContainingAll("clientTls.withTrustedCa", "ListenerConfig.withClientUrls");
    }
    assertThat(clientUrls(config.withClientTls(checking)))
        .containsExactly(URI.create(peerUrl.replace(":7", ":0")));
    final List<URI> explicit = List.of(URI.create("http://192.0.2.1:8"));
    assertThat(clientUrls(config.withListeners(config.listeners().withClientUrls(explicit))))
        .isEqualTo(explicit);
  }

  private static List<URI> clientUrls(ServerConfig config) {
    final InstancePlan plan = plan(JoinConfig.of("127.0.0.2:7,127.0.0.3:7"), config);
    return plan.listeningOn(plan.peerUrls().get(0)).listeners().clientUrls();
  }

  private static void assertRefused(JoinConfig join, ServerConfig config) {
    assertThatThrownBy(() -> plan(join, config))
        .isInstanceOf(ServerStartException.class)
        .hasMessageContaining("needs a shared secret");
  }

  @Test
  void theRefusalOfABareIpv6AddressNamesTheRemedy() {
    assertThatThrownBy(() -> listening("https://fd00::7:2380")).hasMessageContaining("in brackets");
    assertThatThrownBy(() -> JoinConfig.of("::1:2380")).hasMessageContaining("in brackets");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a",
        "a:0",
        "a:65536",
        "http://a:1",
        "a:1/b",
        "a:1,a:1",
        "srv://a,b:1",
        "u:p@a:1"
      })
  void malformedAddressesAreRefused(String addresses) {
    assertThatThrownBy(() -> JoinConfig.of(addresses))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("addresses");
  }
}
