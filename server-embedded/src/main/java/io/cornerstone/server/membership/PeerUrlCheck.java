package io.cornerstone.server.membership;

import io.cornerstone.internal.input.Endpoints;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.RefusedException;
import io.cornerstone.server.peer.SocketFiles;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;

/** Validates the peer URLs of a new member. */
public final class PeerUrlCheck {
  private static final Set<String> SCHEMES = Set.of("http", "https");

  private PeerUrlCheck() {}

  /** Returns the URLs sorted. Refuses invalid ones with MEMBER_BAD_URLS. */
  public static List<String> check(List<String> urls) {
    if (urls.isEmpty()) {
      throw new RefusedException(EtcdError.MEMBER_BAD_URLS);
    }
    return urls.stream().map(url -> check(url.strip())).sorted().toList();
  }

  private static String check(String text) {
    try {
      final URI url = new URI(text);
      final String path = url.getRawPath();
      if (SocketFiles.isSocketFile(url)) {
        return text;
      }
      if (url.getScheme() != null
          && SCHEMES.contains(url.getScheme())
          && Endpoints.host(url) != null
          && Endpoints.port(url) >= 0
          && (path == null || path.isEmpty())) {
        return text;
      }
    } catch (URISyntaxException e) {
      // Refused below.
    }
    throw new RefusedException(EtcdError.MEMBER_BAD_URLS);
  }
}
