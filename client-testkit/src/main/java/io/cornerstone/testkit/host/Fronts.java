package io.cornerstone.testkit.host;

import io.cornerstone.testkit.wire.Lane;
import io.cornerstone.testkit.wire.Lanes;
import io.cornerstone.testkit.wire.TcpProxy;
import io.cornerstone.testkit.wire.TcpProxy.Route;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** The proxies in front of the members' ports, through which faults reach their connections. */
public final class Fronts implements AutoCloseable {
  private final Lanes lanes;
  private final List<TcpProxy> proxies = new ArrayList<>();

  public Fronts(Lanes lanes) {
    this.lanes = lanes;
  }

  /**
   * Puts a proxy between clients and a member.
   *
   * @param port the port of the proxy; 0 for a free one
   */
  public synchronized MemberAddress beforeClientPort(MemberAddress member, int port) {
    Route route =
        new Route(
            lanes.lane(Lanes.CLIENTS, member.name()), lanes.lane(member.name(), Lanes.CLIENTS));
    int front = start(port, member.clientUrl(), client -> route);
    return new MemberAddress(
        member.name(), member.clientPort(), member.peerPort(), front, member.peerFront());
  }

  /** Puts proxies between clients and a member, and between the other members and this one. */
  public synchronized MemberAddress beforeBothPorts(MemberAddress member, int clientFront) {
    int front =
        start(
            0,
            member.peerUrl(),
            caller -> {
              String other = SocketOwners.memberOf(caller);
              Lane there = lanes.lane(other, member.name());
              return new Route(there, lanes.lane(member.name(), other));
            });
    return beforeClientPort(
        new MemberAddress(
            member.name(), member.clientPort(), member.peerPort(), member.clientFront(), front),
        clientFront);
  }

  private int start(int port, String url, TcpProxy.Router router) {
    TcpProxy proxy = TcpProxy.before(url, port, router);
    proxies.add(proxy);
    return URI.create(proxy.endpoint()).getPort();
  }

  @Override
  public synchronized void close() {
    proxies.forEach(TcpProxy::close);
  }
}
