package io.cornerstone.server.autopilot.discovery;

import java.util.List;
import java.util.Map;

/**
 * Holds the configured addresses as peer URLs. Each of them is called a seed.
 *
 * @param isFixed whether all instances have this same list, so that a majority of it decides; the
 *     addresses of a name change, so all of them must agree
 */
public record Seeds(List<String> urls, boolean isFixed) {
  /** This stands for a name that has no address yet. */
  public static final Seeds NONE = new Seeds(List.of(), false);

  public Seeds {
    urls = List.copyOf(urls);
  }

  /**
   * Returns whether these votes decide.
   *
   * @param votes the ids of the instances that agree, by the URL at which they were asked
   */
  public boolean isQuorum(Map<String, Long> votes) {
    if (!isFixed) {
      return !urls.isEmpty() && votes.keySet().containsAll(urls);
    }
    // Two entries may be names of one instance.
    return urls.stream().filter(votes::containsKey).map(votes::get).distinct().count()
        > urls.size() / 2;
  }
}
