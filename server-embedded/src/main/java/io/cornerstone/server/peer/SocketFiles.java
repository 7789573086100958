package io.cornerstone.server.peer;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.env.ServerLog;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;

/**
 * URLs of Unix domain sockets. As in etcd, authority and path together are the name of the socket
 * file: {@code unix:///run/etcd.sock} is an absolute one, {@code unix://localhost:1} is {@code
 * localhost:1} in the working directory.
 *
 * <p>Peer URLs may also be {@code unixs://...}. As in etcd, members do not encrypt there either.
 */
public final class SocketFiles {
  private static final ServerLog log = ServerLog.of(SocketFiles.class);

  private SocketFiles() {}

  public static boolean isSocketFile(URI url) {
    return "unix".equals(url.getScheme()) || "unixs".equals(url.getScheme());
  }

  public static Path file(URI url) {
    return Path.of(
        Objects.requireNonNullElse(url.getAuthority(), "")
            + Objects.requireNonNullElse(url.getPath(), ""));
  }

  /** Whether a member can connect to this URL: it has a host and a port, or names a file. */
  public static boolean isReachable(URI url) {
    return isSocketFile(url)
        ? !file(url).toString().isEmpty()
        : Endpoints.host(url) != null && Endpoints.port(url) > 0;
  }

  /**
   * Returns the file of a URL after deleting a socket that an earlier process has left there.
   *
   * @throws IOException if another kind of file is there, or a process listens on the socket
   */
  public static Path free(URI url) throws IOException {
    final Path file = file(url);
    if (Files.exists(file)) {
      if (!Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
        throw new IOException("a file is in the way");
      }
      if (isInUse(file)) {
        throw new IOException("address already in use");
      }
      Files.delete(file);
    }
    return file;
  }

  private static boolean isInUse(Path socket) throws IOException {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.configureBlocking(false); // The process may be too busy to accept.
      channel.connect(UnixDomainSocketAddress.of(socket));
      return true;
    } catch (SocketException e) {
      return false; // Refused: the file is a leftover.
    }
  }

  public static void delete(URI url) {
    try {
      Files.deleteIfExists(file(url));
    } catch (IOException e) {
      log.warn("socket file not deleted: {}", url, e);
    }
  }
}
