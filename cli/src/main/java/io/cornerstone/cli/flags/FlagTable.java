package io.cornerstone.cli.flags;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags of a command, in the order of their declaration. */
public final class FlagTable {
  private final Map<String, Flag<?>> byName = new LinkedHashMap<>();

  /** Combines several tables. */
  public static FlagTable of(FlagTable... tables) {
    FlagTable all = new FlagTable();
    for (FlagTable table : tables) {
      table.all().forEach(all::add);
    }
    return all;
  }

  /** Adds a flag that works, and returns it as the key to its value. */
  public <T> Flag<T> add(
      String name, Flag.Group group, FlagType<T> type, String defaultText, String help) {
    return add(new Flag<>(name, group, type, defaultText, help));
  }

  /** Adds a flag and returns it. */
  public <T> Flag<T> add(Flag<T> flag) {
    if (byName.put(flag.name(), flag) != null) {
      throw new IllegalArgumentException("duplicate flag: --" + flag.name());
    }
    return flag;
  }

  public @Nullable Flag<?> find(String name) {
    return byName.get(name);
  }

  public Collection<Flag<?>> all() {
    return Collections.unmodifiableCollection(byName.values());
  }
}
