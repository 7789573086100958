package io.cornerstone.recipes.limiter.internal;

import com.google.common.collect.MapMaker;
import io.cornerstone.recipes.internal.layout.Rate;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.util.Map;

/** The rate of each name in one coordinator, for as long as anything refers to it. Thread-safe. */
public final class LatestRates {
  private final Map<String, Entry> byName =
      new MapMaker().concurrencyLevel(1).weakValues().makeMap();

  /** The rate of one name. */
  public static final class Entry {
    private volatile Rate rate;

    private Entry(Rate rate) {
      this.rate = rate;
    }

    public Rate get() {
      return rate;
    }

    /** Stores the rate, and returns whether it differs from the one before. */
    public boolean set(Rate latest) {
      boolean isChange = !rate.equals(latest);
      if (isChange) {
        rate = latest;
      }
      return isChange;
    }
  }

  private LatestRates() {}

  /**
   * @param first applies if the name is not in use
   */
  public static Entry of(SessionKeeper sessions, String name, Rate first) {
    return SessionAccess.get()
        .attachment(sessions, LatestRates.class, LatestRates::new)
        .byName
        .computeIfAbsent(name, _ -> new Entry(first));
  }
}
