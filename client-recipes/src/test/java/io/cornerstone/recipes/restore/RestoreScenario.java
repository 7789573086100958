package io.cornerstone.recipes.restore;

/** Runs the client's copies of keys and all recipes through a disaster. */
final class RestoreScenario {
  private RestoreScenario() {}

  static void run(Stage stage, Disaster disaster) {
    Holders holders = new Holders(stage);
    Mirrors mirrors = new Mirrors(stage);
    Runnable strike = stage.prepare(disaster);
    mirrors.afterBackup();
    holders.afterBackup(); // Last, so that its clients have seen the lost revisions too.
    strike.run();
    mirrors.check(disaster);
    holders.check(disaster);
  }
}
