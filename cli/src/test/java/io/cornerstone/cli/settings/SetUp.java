package io.cornerstone.cli.settings;

import com.google.common.base.Splitter;
import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.boot.CallerCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the settings of a process from a short text. */
final class SetUp {
  private SetUp() {}

  /**
   * Converts and checks the settings as the program does.
   *
   * @param text has flags and variables, and after {@code FILE} the content of a configuration file
   * @param directory receives that file
   */
  static ServerConfig read(String text, Path directory) throws IOException {
    final List<String> parts = Splitter.onPattern("\\bFILE\\s").limit(2).splitToList(text);
    final List<String> arguments = new ArrayList<>();
    final Map<String, String> variables = new HashMap<>();
    for (String word : Splitter.onPattern("\\s").omitEmptyStrings().split(parts.get(0))) {
      if (word.startsWith("ETCD_")) {
        final int equals = word.indexOf('=');
        variables.put(word.substring(0, equals), word.substring(equals + 1));
      } else {
        arguments.add(word);
      }
    }
    if (parts.size() > 1) {
      arguments.add("--config-file=" + Files.writeString(directory.resolve("file"), parts.get(1)));
    }
    final FlagValues values = CommandLine.read(ServerFlags.table(), arguments, variables);
    final ServerConfig config = ServerSettings.toConfig(values);
    if (!JoinSettings.isOn(values)) { // An instance is checked once it has chosen its URLs.
      CallerCheck.check(config);
    }
    return config;
  }
}
