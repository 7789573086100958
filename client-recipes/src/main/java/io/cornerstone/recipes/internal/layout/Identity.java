package io.cornerstone.recipes.internal.layout;

import java.time.Instant;

/**
 * What a session says about its process. A text is empty if it is not known.
 *
 * @param instance the name that its coordinator has for it
 * @param process the id of the operating system's process
 * @param started when that process started, by the clock of its host
 */
public record Identity(
    String application, String instance, String host, long process, Instant started) {}
