package io.cornerstone.cli.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.cli.ctl.run.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntBiFunction;

/** The result of a command that has run in this JVM. */
record CtlRun(int exitCode, String out, String err) {
  /** Runs {@code ctl} with the words of a line. */
  static CtlRun of(String line) {
    return of(Ctl::run, List.of(line.split(" ")), Map.of(), "");
  }

  static CtlRun of(
      ToIntBiFunction<List<String>, Console> command,
      List<String> arguments,
      Map<String, String> variables,
      String input) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Console console =
        Console.of(
            new ByteArrayInputStream(input.getBytes(UTF_8)),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8),
            variables);
    int exitCode = command.applyAsInt(arguments, console);
    return new CtlRun(exitCode, out.toString(UTF_8), err.toString(UTF_8));
  }
}
