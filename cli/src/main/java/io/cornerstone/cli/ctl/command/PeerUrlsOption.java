package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.internal.net.Endpoints;
import java.util.List;

/** Reads {@code --peer-urls}. */
final class PeerUrlsOption {
  private PeerUrlsOption() {}

  /** Returns the URLs. A login ends the command, since etcd would store it in the member list. */
  static List<String> split(List<String> values) {
    List<String> urls = Endpoints.split(String.join(",", values));
    if (urls.stream().anyMatch(url -> !Endpoints.withoutLogin(url).equals(url))) {
      throw Failure.arguments(
          "a peer URL must not contain a login, since the member list would show it: remove"
              + " user:password@ from --peer-urls");
    }
    return urls;
  }
}
