/**
 * Command line and main class of the executable jar. {@link
 * io.cornerstone.cli.settings.ServerFlags} is the table of flags, {@link
 * io.cornerstone.cli.flags.CommandLine} parses arguments and environment against it, {@link
 * io.cornerstone.cli.settings.ServerSettings} converts the values to a configuration, and {@link
 * io.cornerstone.cli.server.ProcessRun} runs one member until the process is told to stop.
 */
@NullMarked
package io.cornerstone.cli.server;

import org.jspecify.annotations.NullMarked;
