package io.cornerstone.cli.ctl;

import io.cornerstone.cli.ctl.run.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recovers the original arguments and variables of the process. Java decodes arguments by the
 * locale; where none is set, as in most containers and services, it replaces each byte outside
 * ASCII with a question mark, and a key would silently become another one. Linux still provides the
 * original bytes.
 */
public final class RawArguments {
  /** The file in which Linux provides the command line of the process. */
  static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

  private static final Path ENVIRONMENT = Path.of("/proc/self/environ");
  private static final char REPLACEMENT = '\uFFFD';

  private RawArguments() {}

  /**
   * Returns the arguments of the process, as UTF-8 if the locale could not decode them.
   *
   * @throws Failure if an argument is not valid UTF-8 either
   */
  public static List<String> repaired(List<String> decoded) {
    boolean isIntact = decoded.stream().allMatch(word -> word.indexOf(REPLACEMENT) < 0);
    return isIntact ? decoded : of(decoded, COMMAND_LINE);
  }

  /** Returns the variables of the process, as UTF-8 where the locale could not decode them. */
  public static Map<String, String> environment() {
    return environment(System.getenv(), ENVIRONMENT);
  }

  /**
   * @param file the original variables, each ended by a zero byte
   */
  static Map<String, String> environment(Map<String, String> decoded, Path file) {
    Map<String, String> variables = new HashMap<>(decoded);
    try {
      for (byte[] word : split(Files.readAllBytes(file))) {
        String[] parts = new String(word, StandardCharsets.UTF_8).split("=", 2);
        if (parts.length == 2 && decoded.getOrDefault(parts[0], "").indexOf(REPLACEMENT) >= 0) {
          variables.put(parts[0], parts[1]);
        }
      }
    } catch (IOException e) {
      return decoded;
    }
    return variables;
  }

  /**
   * Returns the arguments decoded as UTF-8, or {@code decoded} if the original bytes are not
   * available.
   *
   * @param decoded the arguments as Java decoded them
   * @param commandLine a file with the whole command line, in which a zero byte ends each argument
   * @throws Failure if an argument is not valid UTF-8
   */
  static List<String> of(List<String> decoded, Path commandLine) {
    List<byte[]> words;
    try {
      words = split(Files.readAllBytes(commandLine));
    } catch (IOException e) {
      return decoded;
    }
    if (words.size() < decoded.size()) {
      return decoded;
    }
    List<byte[]> tail = words.subList(words.size() - decoded.size(), words.size());
    List<String> arguments = new ArrayList<>();
    for (int i = 0; i < tail.size(); i++) {
      if (isAscii(tail.get(i))) {
        String word = new String(tail.get(i), StandardCharsets.US_ASCII);
        if (!word.equals(decoded.get(i))) {
          return decoded; // The arguments come from elsewhere, such as an argument file.
        }
        arguments.add(word);
      } else {
        arguments.add(utf8(tail.get(i)));
      }
    }
    return arguments;
  }

  private static List<byte[]> split(byte[] line) {
    List<byte[]> words = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < line.length; i++) {
      if (line[i] == 0) {
        words.add(Arrays.copyOfRange(line, from, i));
        from = i + 1;
      }
    }
    return words;
  }

  private static boolean isAscii(byte[] word) {
    for (byte b : word) {
      if (b < 0) {
        return false;
      }
    }
    return true;
  }

  private static String utf8(byte[] word) {
    try {
      // A new decoder reports malformed input instead of replacing it.
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(word)).toString();
    } catch (CharacterCodingException e) {
      throw Failure.arguments(
          "an argument is not valid UTF-8; ctl put can read such a value from standard input");
    }
  }
}
