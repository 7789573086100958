package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Passes arguments and variables to an external command in UTF-8. The JVM encodes them by the
 * locale, and replaces what that cannot encode by question marks. In that case they travel as
 * escapes to a shell, which decodes them and replaces itself by the command.
 */
final class ChildCommand {
  /**
   * Its arguments are the variables, {@code --}, and the command. They are never evaluated. The
   * {@code x} protects line ends at the end of a word.
   */
  private static final String DECODER =
      """
      cornerstone_command=
      for cornerstone_word do
        shift
        cornerstone_word=$(printf '%bx' "$cornerstone_word")
        if [ -n "$cornerstone_command" ]; then set -- "$@" "${cornerstone_word%x}"
        elif [ "$cornerstone_word" = --x ]; then cornerstone_command=begun
        else export "${cornerstone_word%x}"
        fi
      done
      exec "$@"
      """;

  private ChildCommand() {}

  /**
   * @param variables variables to add to the environment
   */
  static ProcessBuilder of(List<String> command, Map<String, String> variables) {
    // The JVM encodes arguments and variables as it encodes file names.
    boolean isUtf8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
    boolean isAscii =
        (command.toString() + variables).chars().allMatch(character -> character < 0x80);
    if (isUtf8 || isAscii || File.separatorChar != '/') {
      ProcessBuilder builder = new ProcessBuilder(command);
      builder.environment().putAll(variables);
      return builder;
    }
    return throughShell(command, variables);
  }

  static ProcessBuilder throughShell(List<String> command, Map<String, String> variables) {
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", DECODER, "ctl"));
    variables.forEach((name, value) -> words.add(escaped(name + "=" + value)));
    words.add("--");
    command.forEach(word -> words.add(escaped(word)));
    return new ProcessBuilder(words);
  }

  private static String escaped(String word) {
    StringBuilder text = new StringBuilder();
    for (byte next : word.getBytes(UTF_8)) {
      if (next < 0 || next == '\\') {
        text.append("\\0").append(Integer.toOctalString(next & 0xff));
      } else {
        text.append((char) next);
      }
    }
    return text.toString();
  }
}
