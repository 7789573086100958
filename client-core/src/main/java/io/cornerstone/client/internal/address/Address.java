package io.cornerstone.client.internal.address;

import java.nio.file.Path;

/** The address of one member. */
public sealed interface Address {
  /** The member in this JVM. */
  Address LOCAL = new Local();

  /** The type of {@link #LOCAL}. */
  record Local() implements Address {
    @Override
    public String toString() {
      return "local";
    }
  }

  /**
   * A TCP port.
   *
   * @param host a name or an IP address; an IPv6 address is in brackets
   * @param isTls whether the connection is encrypted
   * @param serverName the name that the member's certificate must be valid for: the configured
   *     name, even if {@code host} is an address it was resolved to
   */
  record Tcp(String host, int port, boolean isTls, String serverName) implements Address {
    Tcp(String host, int port, boolean isTls) {
      this(host, port, isTls, host);
    }

    @Override
    public String toString() {
      return (isTls ? "https://" : "http://") + host + ":" + port;
    }
  }

  /** A Unix socket. */
  record UnixSocket(Path path) implements Address {
    @Override
    public String toString() {
      return "unix://" + path;
    }
  }

  /** Whether the network cannot read the traffic: it is encrypted or does not leave the machine. */
  default boolean isPrivate() {
    return switch (this) {
      case Tcp tcp -> tcp.isTls();
      case Local _, UnixSocket _ -> true;
    };
  }
}
