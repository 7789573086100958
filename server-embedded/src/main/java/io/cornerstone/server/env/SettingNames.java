package io.cornerstone.server.env;

/**
 * Names settings in messages, in the form that the user has: Java calls, properties, or the flags,
 * variables or keys of a process.
 */
@FunctionalInterface
public interface SettingNames {
  String of(Setting setting);
}
