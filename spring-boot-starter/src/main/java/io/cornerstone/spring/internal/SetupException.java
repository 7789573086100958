package io.cornerstone.spring.internal;

import io.cornerstone.internal.text.Printable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A mistake that ends the start. Boot prints its description and action, without a stack trace. */
public final class SetupException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  private final String action;

  public SetupException(String description, String action) {
    this(description, action, null);
  }

  public SetupException(String description, String action, @Nullable Throwable cause) {
    super(Printable.of(description), cause);
    this.action = Printable.of(action);
  }

  /** For a property whose value was refused. The value is left out, since it may be secret. */
  public static SetupException invalid(String property, @Nullable String reason) {
    return new SetupException(
        "The property " + property + " is invalid: " + reason, "Correct " + property + ".");
  }

  /** Calls a setter with the value of {@code cornerstone.<name>}, and names that if it refuses. */
  public static <V, T> T set(String name, Function<V, T> setter, V value) {
    try {
      return setter.apply(value);
    } catch (IllegalArgumentException e) {
      throw invalid("cornerstone." + name, e.getMessage());
    }
  }

  public String action() {
    return action;
  }
}
