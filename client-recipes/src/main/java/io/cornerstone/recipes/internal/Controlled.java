package io.cornerstone.recipes.internal;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * The superclass of a public class that the recipes in other packages need more of than its API.
 *
 * @param <C> what they get; its method {@code of} returns it
 */
public abstract class Controlled<C> {
  private @Nullable C control;

  /** Called once, by the constructor. */
  protected final void setControl(C control) {
    this.control = control;
  }

  final C control() {
    return requireNonNull(control);
  }
}
