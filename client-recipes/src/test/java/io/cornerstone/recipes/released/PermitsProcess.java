package io.cornerstone.recipes.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A process that uses a semaphore with three permits, on the jars of a release. Its arguments are
 * the name and the endpoints. It answers each line of its input with the number of its holds.
 */
public final class PermitsProcess {
  static final String ACQUIRE = "acquire";
  static final String RELEASE_OLDEST = "release";
  static final String COUNT = "count";
  static final String ANSWER = "holds ";

  private PermitsProcess() {}

  public static void main(String[] arguments) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    Deque<CompletableFuture<Peer.Held>> requests = new ArrayDeque<>();
    try (Peer peer = new RecipesPeer(List.of(arguments).subList(1, arguments.length))) {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        if (line.equals(ACQUIRE)) {
          requests.add(peer.acquire(Peer.Kind.PERMIT, arguments[0]));
        } else if (line.equals(RELEASE_OLDEST)) {
          RecipesPeer.get(requests.remove()).release().run();
        }
        long holds = requests.stream().filter(request -> request.getNow(null) != null).count();
        System.out.println(ANSWER + holds);
      }
    }
  }
}
