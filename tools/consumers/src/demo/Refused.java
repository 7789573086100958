package demo;

import static demo.Locking.check;

import io.cornerstone.client.Client;
import io.cornerstone.server.ServerStartException;
import java.util.concurrent.Callable;

/** Expects that client and server refuse the libraries with the same line, and prints it. */
public final class Refused {
  private Refused() {}

  public static void main(String[] arguments) throws Exception {
    String line = message(IllegalStateException.class, () -> Client.connect("127.0.0.1:1"));
    check(line.lines().count() == 1, "more than one line");
    check(line.equals(message(ServerStartException.class, Host::start)), "the lines differ");
    System.out.println(line);
  }

  private static String message(Class<?> expected, Callable<AutoCloseable> start) throws Exception {
    try (AutoCloseable started = start.call()) {
      throw new AssertionError("has started: " + started);
    } catch (RuntimeException e) {
      if (!expected.isInstance(e)) {
        throw e;
      }
      return e.getMessage();
    }
  }
}
