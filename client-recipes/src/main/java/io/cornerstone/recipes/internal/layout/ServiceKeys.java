package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Says which keys below the name of a service are no instances. Other tools register under any name
 * and with any value, so a key counts unless it shows that it belongs to another recipe. Pure.
 */
public final class ServiceKeys {
  private static final String SUFFIX = "-?[0-9a-f]{1,16}-[0-9]+";
  private static final Pattern OWN_NAME = Pattern.compile(SUFFIX);
  private static final Pattern NESTED_NAME = Pattern.compile(".*/" + SUFFIX, Pattern.DOTALL);
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");

  /** A port, an IPv4 address, a URL, or a field with one of these. */
  private static final Pattern ADDRESS =
      Pattern.compile("(?i):[0-9/]|[0-9]\\.[0-9]|addr|host|port");

  private record Shape(Pattern name, Pattern value) {
    Shape(String name, String value) {
      this(
          Pattern.compile("(.*/)?(" + name + ")", Pattern.DOTALL),
          Pattern.compile(value, Pattern.DOTALL));
    }
  }

  /** Of locks, periodic jobs, double barriers and sharded counters. */
  private static final List<Shape> SHAPES =
      List.of(
          new Shape(
              "(" + KeyParts.READ + "|" + KeyParts.WRITE + ")" + SUFFIX,
              "|" + KeyParts.DOWNGRADED.utf8()),
          new Shape("[^/]+(" + KeyParts.RELEASE + "|" + KeyParts.FORCE + ")[-0-9a-f]+", ".*"),
          new Shape(KeyParts.DUE + "|" + KeyParts.COMPLETE, ""),
          new Shape("shard-[0-9]{1,3}", NUMBER.pattern()));

  private final Bytes prefix;

  /**
   * @param prefix the name of the service and a slash
   */
  public ServiceKeys(Bytes prefix) {
    this.prefix = prefix;
  }

  /** Whether a session could have registered the key for this very name. */
  public boolean hasOwnName(KeyValue kv) {
    return OWN_NAME.matcher(nameOf(kv)).matches();
  }

  /**
   * A view can follow the members of a group with the same name. A service with a longer name is
   * another recipe.
   *
   * @param note that of the key, if it has one
   */
  public boolean isOfAnotherRecipe(KeyValue kv, Optional<Note> note) {
    String name = nameOf(kv);
    if (note.isPresent()) {
      RecipeKind kind = note.get().kind();
      return name.contains("/") || (kind != RecipeKind.SERVICE && kind != RecipeKind.GROUP);
    }
    String value = kv.value().utf8();
    Bytes below = kv.key().substring(prefix.size());
    return Note.of(kv).isPresent()
        || isOfLongerName(kv)
        || (!hasOwnName(kv) && QueueKeys.isOfAnyQueue(kv))
        || PartitionKeys.nameOf(below).isPresent()
        || TimerKeys.of(below).isPresent()
        || LimiterState.nameOf(below).isPresent()
        || OnceRecord.nameOf(below).isPresent()
        || SHAPES.stream()
            .anyMatch(shape ->
                shape.name().matcher(name).matches() && shape.value().matcher(value).matches());
  }

  /**
   * Whether a session has written the key for a longer name. The lease must match, since another
   * tool's key {@code eu/db-1} has the same form.
   */
  private boolean isOfLongerName(KeyValue kv) {
    return NESTED_NAME.matcher(nameOf(kv)).matches()
        && !kv.lease().isNone()
        && kv.lease().equals(ContenderNames.leaseInName(kv.key()));
  }

  /** Such a key still counts, since other tools register a port or a weight in the same way. */
  public static boolean isLikeCounter(KeyValue kv) {
    return kv.lease().isNone() && NUMBER.matcher(kv.value().utf8()).matches();
  }

  public static boolean hasAddress(KeyValue kv) {
    return ADDRESS.matcher(kv.value().utf8()).find();
  }

  private String nameOf(KeyValue kv) {
    return kv.key().substring(prefix.size()).utf8();
  }
}
