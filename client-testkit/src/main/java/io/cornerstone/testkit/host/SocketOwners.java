package io.cornerstone.testkit.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the member that owns the other end of a connection, in Linux's {@code /proc}: the
 * connection has an inode, and the process of the member has a descriptor with this inode.
 */
public final class SocketOwners {
  private static final Path PROC = Path.of("/proc");
  private static final List<Path> CONNECTIONS =
      List.of(PROC.resolve("net/tcp"), PROC.resolve("net/tcp6"));
  private static final int LOCAL_ADDRESS = 1; // Columns of both files.
  private static final int REMOTE_ADDRESS = 2;
  private static final int INODE = 9;
  private static final String NAME_FLAG = "--name=";

  private SocketOwners() {}

  /** Returns whether the system has the tables of connections. */
  public static boolean areKnown() {
    return Files.isReadable(CONNECTIONS.get(0));
  }

  /**
   * Returns the name of the member that has opened this connection.
   *
   * @throws IOException if it was no member, or the connection has ended
   */
  static String memberOf(Socket accepted) throws IOException {
    String local = port(accepted.getPort());
    String remote = port(accepted.getLocalPort());
    for (Path table : CONNECTIONS) {
      for (String line : Files.isReadable(table) ? Files.readAllLines(table) : List.<String>of()) {
        String[] columns = line.trim().split("\\s+");
        if (columns.length > INODE
            && columns[LOCAL_ADDRESS].endsWith(local)
            && columns[REMOTE_ADDRESS].endsWith(remote)) {
          return owner("socket:[" + columns[INODE] + "]");
        }
      }
    }
    throw new IOException("the connection has ended");
  }

  private static String port(int port) {
    return String.format(Locale.ROOT, ":%04X", port);
  }

  private static String owner(String inode) throws IOException {
    return ProcessHandle.current()
        .descendants()
        .map(process -> PROC.resolve(Long.toString(process.pid())))
        .filter(process -> has(process, inode))
        .flatMap(process -> name(process).stream())
        .findFirst()
        .orElseThrow(() -> new IOException("no member has opened the connection"));
  }

  private static boolean has(Path process, String inode) {
    try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
      return descriptors.anyMatch(descriptor -> leadsTo(descriptor, inode));
    } catch (IOException | UncheckedIOException | SecurityException e) {
      return false; // The process has ended.
    }
  }

  private static boolean leadsTo(Path descriptor, String inode) {
    try {
      return Files.readSymbolicLink(descriptor).toString().equals(inode);
    } catch (IOException e) {
      return false; // It was closed.
    }
  }

  /** Returns the name of a member, from the flags of its process. */
  private static Optional<String> name(Path process) {
    try {
      String command = Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
      return Arrays.stream(command.split("\0"))
          .filter(argument -> argument.startsWith(NAME_FLAG))
          .map(argument -> argument.substring(NAME_FLAG.length()))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
