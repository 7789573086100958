package demo;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;

/** Takes a lock on the endpoint that is its argument. Needs the client and the recipes only. */
public final class Locking {
  private Locking() {}

  public static void main(String[] arguments) {
    try (Client client = Client.connect(arguments[0])) {
      lock(client);
    }
  }

  static void lock(Client client) {
    try (Session session = Session.open(client).join();
        Hold hold = new Mutex(session, "demo").acquire().join()) {
      check(hold.fencingToken() > 0, "the lock has no token");
    }
  }

  static void check(boolean condition, String failure) {
    if (!condition) {
      throw new AssertionError(failure);
    }
  }
}
