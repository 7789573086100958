package io.cornerstone.server.autopilot;

/** Bundles what an instance knows of the others. */
record Surroundings(
    Profile self, Timing timing, Contacts contacts, Survey survey, LeaderLink link) {
  Surroundings(Profile self, Timing timing, long now) {
    this(
        self,
        timing,
        new Contacts(self.run(), timing, now),
        new Survey(self, timing),
        new LeaderLink(timing, now));
  }
}
