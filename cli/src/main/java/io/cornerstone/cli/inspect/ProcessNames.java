package io.cornerstone.cli.inspect;

import io.cornerstone.recipes.internal.layout.Identity;

/** Names processes for people. Pure. */
final class ProcessNames {
  private ProcessNames() {}

  /** The name that the application has given to its instance, or else what else is known. */
  static String of(Identity identity) {
    String process = "process " + identity.process();
    String instance = identity.instance();
    if (!instance.isEmpty()
        && !instance.equals(process)
        && !instance.startsWith(process + " on ")) {
      return instance;
    }
    String host = identity.host().isEmpty() ? "" : " on " + identity.host();
    return identity.application().isEmpty()
        ? process + host
        : identity.application() + host + " (" + process + ")";
  }
}
