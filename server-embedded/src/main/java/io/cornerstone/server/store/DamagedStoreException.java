package io.cornerstone.server.store;

import io.cornerstone.server.env.Damage;
import java.io.IOException;

/** The files do not contain what was written. The member must stop. */
public final class DamagedStoreException extends IOException implements Damage {
  private static final long serialVersionUID = 1;

  /** One line: which file, at which byte, and what is wrong there. */
  public DamagedStoreException(String file, long position, String reason) {
    super("damaged store: " + file + ", byte " + position + ": " + reason);
  }
}
