package io.cornerstone.client;

import io.cornerstone.internal.text.Printable;
import org.jspecify.annotations.Nullable;

/**
 * The superclass of the exceptions that the client and the recipes define. Catch it to handle every
 * failure of coordination in one place.
 *
 * <p>Wrong arguments, timeouts of a wait and interrupts have the exceptions of the JDK.
 *
 * <p>A message is one line: control characters in it, as from a name, are escaped.
 */
public abstract class CornerstoneException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates a failure whose cause can be set later. */
  protected CornerstoneException(String message) {
    super(Printable.ofNullable(message));
  }

  /** Creates a failure with a cause. */
  protected CornerstoneException(String message, @Nullable Throwable cause) {
    super(Printable.ofNullable(message), cause);
  }
}
