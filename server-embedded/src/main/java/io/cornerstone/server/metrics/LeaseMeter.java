package io.cornerstone.server.metrics;

/** Counts grants, renewals and ends of leases. */
final class LeaseMeter {
  private final Counter granted;
  private final Counter revoked;
  private final Counter renewed;
  private final Counter expired;
  private final Histogram ttl;

  LeaseMeter(Instruments make) {
    granted = make.counter("etcd_debugging_lease_granted_total", "Leases granted.");
    revoked = make.counter("etcd_debugging_lease_revoked_total", "Leases revoked.");
    renewed =
        make.counter(
            "etcd_debugging_lease_renewed_total", "Leases renewed; counted on the leader only.");
    expired =
        make.counter(
            "etcd_debugging_server_lease_expired_total",
            "Leases expired; counted on the leader only.");
    ttl = make.doubling("etcd_debugging_lease_ttl_total", "Granted TTLs in seconds.", 1, 24);
  }

  void granted(long ttlSeconds) {
    granted.inc();
    ttl.observe(ttlSeconds);
  }

  void revoked() {
    revoked.inc();
  }

  void renewed() {
    renewed.inc();
  }

  void expired() {
    expired.inc();
  }
}
