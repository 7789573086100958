package io.cornerstone.internal.net;

/**
 * Host and port of a service.
 *
 * @param target host name without a trailing dot
 * @param priority targets with the lowest value are preferred
 * @param weight share of the target among those of the same priority
 */
public record SrvRecord(String target, int port, int priority, int weight) {
  public SrvRecord(String target, int port) {
    this(target, port, 0, 0);
  }
}
