package io.cornerstone.cli.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.net.SrvRecord;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SrvDiscoveryTest {
  private static final List<URI> OWN = List.of(URI.create("http://127.0.0.1:2"));

  private final Map<String, List<SrvRecord>> records = new HashMap<>();
  private final SrvDiscovery discovery =
      new SrvDiscovery(name -> {
        List<SrvRecord> found = records.get(name);
        if (found == null) {
          throw new UnknownHostException("no such name: " + name);
        }
        return found;
      });

  private static SrvRecord at(String host, int port) {
    return new SrvRecord(host, port);
  }

  @Test
  void findsThisMemberByItsAddressAndNumbersTheOthers() throws IOException {
    records.put(
        "_etcd-server._tcp.example.com",
        List.of(at("localhost", 3), at("localhost", 2), at("localhost", 1)));
    assertThat(discovery.find("example.com", "", "me", OWN))
        .isEqualTo(
            Map.of(
                "me", List.of(URI.create("http://localhost:2")),
                "0", List.of(URI.create("http://localhost:1")),
                "1", List.of(URI.create("http://localhost:3"))));
  }

  @Test
  void supportsAServiceSuffixAndANumberAsMemberName() throws IOException {
    records.put(
        "_etcd-server-blue._tcp.example.com", List.of(at("localhost", 1), at("localhost", 2)));
    assertThat(discovery.find("example.com", "blue", "0", OWN)).containsOnlyKeys("0", "1");
  }

  @Test
  void readsHttpsMembersFromTheirOwnService() throws IOException {
    records.put("_etcd-server-ssl._tcp.example.com", List.of(at("localhost", 2)));
    assertThat(discovery.find("example.com", "", "me", List.of(URI.create("https://127.0.0.1:2"))))
        .isEqualTo(Map.of("me", List.of(URI.create("https://localhost:2"))));
    assertThatThrownBy(() -> discovery.find("example.com", "", "me", OWN))
        .as("http is not https")
        .hasMessageContaining("cannot find local etcd member \"me\" in SRV records");
  }

  /** The JDK rejects both hosts without asking a name server. */
  @ParameterizedTest
  @CsvSource({
    "_etcd-server._tcp.example.com, [::1%absent0]",
    "_etcd-server-ssl._tcp.example.com, [::1%absent0]",
    "_etcd-server._tcp.example.com, no host"
  })
  void failsAndNamesARecordThatDoesNotResolve(String service, String host) {
    records.put("_etcd-server._tcp.example.com", List.of(at("localhost", 2)));
    records.put(service, List.of(at("localhost", 2), at(host, 3)));

    assertThatThrownBy(() -> discovery.find("example.com", "", "me", OWN))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll(service, host + ":3", "does not resolve");
  }

  @Test
  void reportsWhyThereAreNoRecords() {
    assertThatThrownBy(() -> discovery.find("example.com", "", "me", OWN))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("error querying DNS SRV records")
        .hasMessageContaining("_etcd-server._tcp.example.com");
  }
}
