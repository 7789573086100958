package io.cornerstone.client.internal.transport;

/** What a transport can do without being started, and so without any connection. */
public final class Unstarted {
  private Unstarted() {}

  /** Creates the channels of the endpoints, all of which must be addresses. */
  public static void openChannels(Transport transport) {
    transport.discovery().start();
  }
}
