package io.cornerstone.recipes.internal.context;

/** A coordinator has stopped work because it closes. That is no failure of the work. */
public final class StoppedException extends InterruptedException {
  private static final long serialVersionUID = 1;

  public StoppedException() {
    super("the coordinator has stopped the work");
  }
}
