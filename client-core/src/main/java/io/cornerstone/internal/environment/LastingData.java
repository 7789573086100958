package io.cornerstone.internal.environment;

import io.cornerstone.client.Client;
import io.cornerstone.internal.text.Log;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Warns once for each client if data that must outlast all processes goes to an embedded member
 * without a data directory. Thread-safe.
 */
public final class LastingData {
  /** This is null unless a warning is due. */
  private final AtomicReference<@Nullable String> remedy = new AtomicReference<>();

  /** A client that can belong to an embedded member. */
  public interface Source {
    LastingData lastingData();
  }

  /** For a client of another implementation, the result has no effect. */
  public static LastingData of(Client client) {
    return client instanceof Source source ? source.lastingData() : new LastingData();
  }

  /** Notes that the client's member keeps its data in a temporary directory. */
  public void markTemporary() {
    remedy.set("a data directory with StorageConfig.withDataDir");
  }

  /** Lets the warning name the setting of a framework. */
  public void nameSetting(String setting) {
    remedy.updateAndGet(due -> due == null ? null : setting);
  }

  /** Drops the warning, as in a test. */
  public void silence() {
    remedy.set(null);
  }

  /** Notes the use of a recipe, such as "the queue" with the name "orders". */
  public void noteUse(String recipe, String name) {
    String setting = remedy.get() == null ? null : remedy.getAndSet(null);
    if (setting != null) {
      Log.of(LastingData.class)
          .warn(
              "the embedded member keeps {} {} in a temporary directory. All its data is gone after"
                  + " the next stop of all instances; to keep it, set {}. This is logged once.",
              recipe,
              name,
              setting);
    }
  }
}
