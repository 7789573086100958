package io.cornerstone.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.EquivalentAddressGroup;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostAddressesTest {
  private final HostAddresses addresses = new HostAddresses();

  @Test
  void triesEachAddressInTurnHoweverTheNameServerOrdersThem() {
    addresses.update(groups(1, 2, 3));
    addresses.tryLast(address(1));
    addresses.tryLast(address(2));
    addresses.update(groups(2, 1, 3));
    assertThat(addresses.inOrder()).isEqualTo(groups(3, 1, 2));
    addresses.tryLast(address(3));
    addresses.tryLast(address(1));
    assertThat(addresses.inOrder()).isEqualTo(groups(2, 3, 1));
  }

  @Test
  void anAddressWhoseConnectionWasNeverReadyDoesNotStayFirst() {
    addresses.update(groups(1, 2, 3));
    addresses.tryLast(address(1));
    addresses.tryLast(address(1));
    assertThat(addresses.inOrder()).isEqualTo(groups(3, 2, 1));
  }

  @Test
  void aFailedLookupKeepsTheAddresses() {
    addresses.update(groups(1, 2));
    addresses.update(groups());
    assertThat(addresses.inOrder()).isEqualTo(groups(1, 2));
  }

  private static List<EquivalentAddressGroup> groups(int... hosts) {
    return IntStream.of(hosts).mapToObj(host -> new EquivalentAddressGroup(address(host))).toList();
  }

  private static SocketAddress address(int host) {
    return new InetSocketAddress("127.0.0." + host, 2379);
  }
}
