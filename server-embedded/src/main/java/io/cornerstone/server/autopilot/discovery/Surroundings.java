package io.cornerstone.server.autopilot.discovery;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Profile;

/** Bundles what an instance knows of the others. */
public record Surroundings(
    Profile self, Timing timing, Contacts contacts, Survey survey, LeaderLink link) {
  public Surroundings(Profile self, Timing timing, long now) {
    this(
        self,
        timing,
        new Contacts(self.run(), timing, now),
        new Survey(self, timing),
        new LeaderLink(timing, now));
  }
}
