package io.cornerstone.client.internal.local;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a client needs of the server in its JVM. Both methods are thread-safe and do not block. */
public interface LocalMember {
  /** Returns the port of the member that runs now; null if none does. */
  @Nullable LocalPort port();

  /** Returns the client URLs of the members to reach by a socket, as far as they are known. */
  List<String> others();
}
