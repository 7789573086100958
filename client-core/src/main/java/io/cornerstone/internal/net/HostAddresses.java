package io.cornerstone.internal.net;

import io.grpc.EquivalentAddressGroup;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The last known addresses of one host, in the order in which to try them. They outlive a
 * connection, so the next one needs no name server, and begins with another address. Thread-safe.
 */
public final class HostAddresses {
  private List<EquivalentAddressGroup> known = List.of();

  /** The addresses that have failed; the latest failure comes last. */
  private final List<EquivalentAddressGroup> failed = new ArrayList<>();

  /**
   * Lets later connections try this address after all others. If it is the last one already, the
   * connection that began with the first address was never ready, so that one has failed too.
   */
  public synchronized void tryLast(SocketAddress address) {
    EquivalentAddressGroup group = new EquivalentAddressGroup(address);
    if (known.contains(group) && failed.indexOf(group) == Math.max(0, failed.size() - 1)) {
      markFailed(inOrder().get(0));
    }
    markFailed(group);
  }

  private void markFailed(EquivalentAddressGroup group) {
    failed.remove(group);
    failed.add(group);
  }

  /** A channel has connected to this address, so the ones that it tried first have failed. */
  synchronized void connected(SocketAddress address) {
    List<EquivalentAddressGroup> order = inOrder();
    int index = order.indexOf(new EquivalentAddressGroup(address));
    if (index > 0) {
      List<EquivalentAddressGroup> skipped = order.subList(0, index);
      failed.removeAll(skipped);
      failed.addAll(skipped);
    }
  }

  /** Takes the result of a lookup. An empty one changes nothing. */
  synchronized void update(List<EquivalentAddressGroup> found) {
    if (!found.isEmpty()) {
      known = found;
      failed.retainAll(found);
    }
  }

  synchronized List<EquivalentAddressGroup> inOrder() {
    return known.stream().sorted(Comparator.comparingInt(failed::indexOf)).toList();
  }
}
