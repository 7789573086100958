package io.cornerstone.cli.inspect;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The locks of the provider for ShedLock. Each is one key with a lease of its own, whose value says
 * how long it lasts and which host has it. Nobody waits for such a lock. Pure.
 */
final class TimedLocks {
  static final String MODE = "shedlock";

  /** The provider's default prefix, which can follow the key prefix of an application. */
  private static final String PREFIX = "shedlock/";

  private static final Pattern VALUE = Pattern.compile("[0-9]{1,13}ms .*");

  private TimedLocks() {}

  static boolean hasDefaultPrefix(String key) {
    return key.contains(PREFIX) && !key.endsWith(PREFIX);
  }

  static Optional<Recipe.Line> describe(RecipeId id, Reads.Keys keys) {
    return Optional.ofNullable(keys.all().get(Bytes.of(id.name())))
        .filter(kv -> !kv.lease().isNone() && VALUE.matcher(kv.value().utf8()).matches())
        .map(kv ->
            new Recipe.Line(
                id, List.of(RecipeKind.LOCK), List.of(holder(kv)), 0, true, keys.revision()));
  }

  private static Participant holder(KeyValue kv) {
    return new Participant(
        kv,
        Participant.Role.HOLDER,
        MODE,
        1,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }
}
