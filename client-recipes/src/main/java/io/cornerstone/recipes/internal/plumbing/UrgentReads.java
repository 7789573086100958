package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.Kv;

/** The gets of sessions and locks, which must not wait behind a bulk of the application's gets. */
public final class UrgentReads {
  private UrgentReads() {}

  /** In a burst, the client keeps calls with a timeout of their own in a separate line. */
  public static Kv of(Client client) {
    return client.kv().withTimeout(client.config().callTimeout());
  }
}
