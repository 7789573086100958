/**
 * Starts and stops a server: {@code ServerRun} checks the rules for callers, binds the listeners,
 * opens the member, then serves clients. This package and those below it read the configuration
 * types of {@code io.cornerstone.server}, whose entry points call them. An instance of a
 * self-forming cluster starts in {@code boot.instance}.
 */
@NullMarked
package io.cornerstone.server.boot;

import org.jspecify.annotations.NullMarked;
