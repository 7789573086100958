package io.cornerstone.server.env;

/**
 * Names settings in messages, in the form that the user has: Java calls, properties, or the flags,
 * variables or keys of a process.
 */
@FunctionalInterface
public interface SettingNames {
  /**
   * @param flag the name of the setting's flag, such as {@code cluster-name}, or that name with a
   *     value, such as {@code initial-cluster-state=existing}
   */
  String of(String flag);
}
