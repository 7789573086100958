package io.cornerstone.testkit.host;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Free loopback ports for processes, which must know their ports before they start.
 *
 * <p>They lie below the ranges from which systems pick ports themselves. Each JVM takes them from a
 * block of its own, so that JVMs that run tests side by side never return the same port. Another
 * program may still take a port between the look and the use: callers must be ready to try another.
 */
public final class Ports {
  private static final int FIRST = 20_000;
  private static final int BLOCK = 250;
  private static final int BLOCKS = 48;

  /** Bound to the first port of this JVM's block; the end of the JVM frees it. */
  private static final ServerSocket MARK = takeBlock();

  private static int last;

  private Ports() {}

  /** A port without a listener that this JVM has not returned lately. */
  public static synchronized int free() {
    for (int tries = 1; tries < BLOCK; tries++) {
      last = last % (BLOCK - 1) + 1;
      final int port = MARK.getLocalPort() + last;
      try (ServerSocket free = bind(port)) {
        return free.getLocalPort();
      } catch (IOException e) {
        continue; // The port is in use.
      }
    }
    throw new IllegalStateException("no free port after " + MARK.getLocalPort());
  }

  /**
   * Checks a port that a test has chosen.
   *
   * @throws IllegalStateException if it is taken, or if this user may not listen on it
   */
  public static void requireFree(int port) {
    try {
      bind(port).close();
    } catch (IOException e) {
      throw new IllegalStateException(
          ("the test cluster cannot listen on its client port %d (%s): stop the program that uses"
                  + " the port, such as a local etcd. Only one test cluster can have it, so run such"
                  + " tests one at a time, and give no method or @Nested class a second cluster")
              .formatted(port, e.getMessage()),
          e);
    }
  }

  private static ServerSocket takeBlock() {
    for (int block = 0; block < BLOCKS; block++) {
      try {
        return bind(FIRST + block * BLOCK);
      } catch (IOException e) {
        continue; // The block of another JVM.
      }
    }
    throw new IllegalStateException("all blocks of ports are taken from " + FIRST + " on");
  }

  private static ServerSocket bind(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }
}
