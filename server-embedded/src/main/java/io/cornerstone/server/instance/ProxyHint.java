package io.cornerstone.server.instance;

import io.cornerstone.internal.net.ProxiedHosts;
import org.jspecify.annotations.Nullable;

/** Names the JVM's proxy in problems while an instance behind it is silent. Not thread-safe. */
final class ProxyHint {
  private @Nullable String silentUrl;

  /**
   * @param failure null if the instance has answered
   */
  void callEnded(String url, @Nullable Throwable failure) {
    final boolean isSilent = failure != null && !(failure instanceof Host.OtherSecretException);
    if (isSilent && !ProxiedHosts.hint(url).isEmpty()) {
      silentUrl = url;
    } else if (url.equals(silentUrl)) {
      silentUrl = null;
    }
  }

  /** Returns what to append to a problem; usually nothing. */
  String text() {
    return silentUrl == null ? "" : ProxiedHosts.hint(silentUrl);
  }
}
