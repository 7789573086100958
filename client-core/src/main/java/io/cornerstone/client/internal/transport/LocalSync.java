package io.cornerstone.client.internal.transport;

import io.cornerstone.client.Registration;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.client.internal.local.LocalMember;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Log;
import io.grpc.ChannelCredentials;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the endpoints of a client of the member in this JVM: that member first, then the others
 * that it knows. Costs no request and no timer. Runs on the client loop.
 */
final class LocalSync {
  private static final Log LOG = Log.of(LocalSync.class);

  private final Transport transport;
  private final LocalMember member;
  private List<String> known = List.of();
  private Registration changes = () -> {};

  LocalSync(Transport transport, LocalMember member) {
    this.transport = transport;
    this.member = member;
  }

  /** Updates the endpoints now, and after each change until the client closes. */
  void start() {
    changes = member.onChange(() -> transport.seams().loop().execute(this::update));
    update();
  }

  void close() {
    changes.close();
  }

  void update() {
    if (transport.isClosed()) {
      return;
    }
    Optional<LocalMember.Peers> peers = member.peers();
    List<String> peerUrls = peers.map(LocalMember.Peers::urls).orElse(List.of());
    List<String> others = new ArrayList<>(peerUrls);
    others.addAll(member.others());
    if (others.equals(known)) {
      return;
    }
    known = others;
    List<Address> addresses = new ArrayList<>(List.of(Address.LOCAL));
    Map<Address, ChannelCredentials> peerTls = new HashMap<>();
    for (String url : others) {
      try {
        Address address = EndpointSpec.parseAddress(url);
        if (peerUrls.contains(url)) {
          peerTls.put(address, peers.orElseThrow().tls());
          addresses.add(address);
        } else if (address.isPrivate() || transport.config().tls().equals(TlsFiles.DEFAULT)) {
          addresses.add(address);
        } else {
          LOG.warn("not using {}: the client has TLS settings, and it is not encrypted", address);
        }
      } catch (IllegalArgumentException e) {
        LOG.debug("a member announces an invalid address: {}", Endpoints.withoutLogin(url), e);
      }
    }
    transport.pool().setPeerTls(peerTls);
    transport.discovery().adopt(addresses);
  }
}
