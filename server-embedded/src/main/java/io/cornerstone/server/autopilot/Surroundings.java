package io.cornerstone.server.autopilot;

/** What an instance knows of the others. */
record Surroundings(Timing timing, Contacts contacts, Survey survey, LeaderLink link) {
  Surroundings(Profile self, Timing timing, long now) {
    this(timing, new Contacts(timing), new Survey(self, timing), new LeaderLink(timing, now));
  }
}
