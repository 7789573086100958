package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.Loop;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The pauses of calls between two attempts. A pause ends early when the client is closed, so that
 * no call waits for a timer of a loop that has ended.
 *
 * <p>Runs on the client loop.
 */
final class Pauses {
  private final Loop loop;
  private final Set<Pause> open = new LinkedHashSet<>();
  private boolean closed;

  Pauses(Loop loop) {
    this.loop = loop;
  }

  /** Runs a task after a pause, or at once if the client is closed. */
  Loop.Timer begin(long nanos, Runnable then) {
    if (closed) {
      then.run();
      return Loop.Timer.NONE;
    }
    Pause pause = new Pause(then);
    open.add(pause);
    pause.timer = loop.schedule(nanos, pause::end);
    return pause::cancel;
  }

  /** Ends all pauses. Later ones end at once. */
  void close() {
    closed = true;
    List.copyOf(open).forEach(Pause::end);
  }

  private final class Pause {
    private final Runnable then;
    private Loop.Timer timer = Loop.Timer.NONE;

    Pause(Runnable then) {
      this.then = then;
    }

    void end() {
      timer.cancel();
      if (open.remove(this)) {
        then.run();
      }
    }

    void cancel() {
      timer.cancel();
      open.remove(this);
    }
  }
}
