package io.cornerstone.server.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.server.env.PeerMeter;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Measures the traffic between a member and its peers. Labels contain member ids in hexadecimal.
 */
final class LinkMeter implements PeerMeter {
  private final Family<Gauge> known;
  private final Family<Gauge> active;
  private final Family<Counter> disconnected;
  private final Family<Counter> sent;
  private final Family<Counter> sendFailures;
  private final Family<Counter> received;
  private final Family<Counter> receiveFailures;
  private final Family<Histogram> roundTrip;
  private final Transfers sending;
  private final Transfers receiving;
  private final ConcurrentMap<Long, Traffic> traffic = new ConcurrentHashMap<>();
  private volatile String self = "0";

  @GuardedBy("this")
  private final Set<Long> peers = new HashSet<>();

  /** The per-message counters of one peer, looked up once. */
  private record Traffic(Counter sent, Counter received) {}

  LinkMeter(Instruments make) {
    known = make.gauges("etcd_network_known_peers", "1 for each known peer.", "Local", "Remote");
    active =
        make.gauges(
            "etcd_network_active_peers",
            "1 if the connection to the peer is active, otherwise 0.",
            "Local",
            "Remote");
    disconnected =
        make.counters(
            "etcd_network_disconnected_peers_total",
            "Connections to a peer that were lost.",
            "Local",
            "Remote");
    sent = make.counters("etcd_network_peer_sent_bytes_total", "Bytes sent to a peer.", "To");
    sendFailures =
        make.counters("etcd_network_peer_sent_failures_total", "Failed sends to a peer.", "To");
    received =
        make.counters(
            "etcd_network_peer_received_bytes_total", "Bytes received from a peer.", "From");
    receiveFailures =
        make.counters(
            "etcd_network_peer_received_failures_total", "Failed receives from a peer.", "From");
    roundTrip =
        make.histograms(
            "etcd_network_peer_round_trip_time_seconds",
            "Round-trip time to a peer.",
            Instruments.doublingBounds(0.0001, 16),
            "To");
    sending = new Transfers(make, "etcd_network_snapshot_send", "To");
    receiving = new Transfers(make, "etcd_network_snapshot_receive", "From");
  }

  @Override
  public void self(long memberId) {
    self = hex(memberId);
  }

  @Override
  public synchronized void known(long peer, boolean isKnown) {
    final String remote = hex(peer);
    if (isKnown) {
      peers.add(peer);
      known.labelValues(self, remote).set(1);
      active.labelValues(self, remote);
      disconnected.labelValues(self, remote);
      sendFailures.labelValues(remote);
      receiveFailures.labelValues(remote);
    } else {
      peers.remove(peer);
      known.remove(self, remote);
      active.remove(self, remote);
    }
  }

  @Override
  public synchronized void connected(long peer, boolean isConnected) {
    if (peers.contains(peer)) { // The link to a removed peer closes after its removal.
      active.labelValues(self, hex(peer)).set(isConnected ? 1 : 0);
    }
    if (!isConnected) {
      disconnected.labelValues(self, hex(peer)).inc();
    }
  }

  @Override
  public void sent(long to, long bytes) {
    traffic(to).sent.inc(bytes);
  }

  @Override
  public void sendFailed(long to) {
    sendFailures.labelValues(hex(to)).inc();
  }

  @Override
  public void received(long from, long bytes) {
    traffic(from).received.inc(bytes);
  }

  @Override
  public void receiveFailed(long from) {
    receiveFailures.labelValues(hex(from)).inc();
  }

  @Override
  public void roundTrip(long to, long nanos) {
    roundTrip.labelValues(hex(to)).observe(Instruments.toSeconds(nanos));
  }

  @Override
  public void snapshotSending(long to) {
    sending.begin(hex(to));
  }

  @Override
  public void snapshotSent(long to, boolean isDelivered, long nanos) {
    sending.end(hex(to), isDelivered, nanos);
  }

  @Override
  public void snapshotReceiving(long from) {
    receiving.begin(hex(from));
  }

  @Override
  public void snapshotReceived(long from, boolean isStored, long nanos) {
    receiving.end(hex(from), isStored, nanos);
  }

  private Traffic traffic(long peer) {
    Traffic known = traffic.get(peer);
    return known != null
        ? known
        : traffic.computeIfAbsent(
            peer, one -> new Traffic(sent.labelValues(hex(one)), received.labelValues(hex(one))));
  }

  private static String hex(long member) {
    return Long.toHexString(member);
  }

  /** The metrics of snapshots in one direction. */
  private static final class Transfers {
    private final Family<Gauge> underWay;
    private final Family<Counter> successes;
    private final Family<Counter> failures;
    private final Family<Histogram> time;

    Transfers(Instruments make, String prefix, String peer) {
      underWay = make.gauges(prefix + "_inflights_total", "Snapshot transfers in progress.", peer);
      successes = make.counters(prefix + "_success", "Successful snapshot transfers.", peer);
      failures = make.counters(prefix + "_failures", "Failed snapshot transfers.", peer);
      time =
          make.histograms(
              prefix + "_total_duration_seconds",
              "Duration of successful snapshot transfers.",
              Instruments.doublingBounds(0.1, 10),
              peer);
    }

    void begin(String peer) {
      underWay.labelValues(peer).add(1);
    }

    void end(String peer, boolean isSuccessful, long nanos) {
      underWay.labelValues(peer).add(-1);
      if (isSuccessful) {
        successes.labelValues(peer).inc();
        time.labelValues(peer).observe(Instruments.toSeconds(nanos));
      } else {
        failures.labelValues(peer).inc();
      }
    }
  }
}
