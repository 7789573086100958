package io.cornerstone.server.membership;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.peer.SocketFiles;
import io.cornerstone.server.refusal.RefusedException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;

/** Validates the peer URLs that a request gives a member. */
public final class PeerUrlCheck {
  private static final Set<String> SCHEMES = Set.of("http", "https");

  private PeerUrlCheck() {}

  /** Returns the URLs sorted. Refuses invalid ones with MEMBER_BAD_URLS. */
  public static List<String> check(List<String> urls) {
    if (urls.isEmpty()) {
      throw new RefusedException(EtcdError.MEMBER_BAD_URLS);
    }
    return checkNoLogin(urls).stream().map(url -> check(url.strip())).sorted().toList();
  }

  /**
   * Returns the URLs. Refuses one with a login with MEMBER_BAD_URLS: members never use it, and the
   * member list would show it to every user.
   */
  public static List<String> checkNoLogin(List<String> urls) {
    if (urls.stream().anyMatch(url -> !Endpoints.withoutLogin(url).equals(url))) {
      throw new RefusedException(EtcdError.MEMBER_BAD_URLS);
    }
    return urls;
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
