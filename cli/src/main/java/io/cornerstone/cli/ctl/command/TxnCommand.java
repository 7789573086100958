package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.ctl.text.Words;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.internal.text.Typed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Reads comparisons and two lists of operations from standard input; a blank line ends each list.
 */
@Command(
    name = "txn",
    description = {
      "Reads a transaction from standard input and runs it.",
      "",
      "The input has three lists, each ended by an empty line: comparisons, operations to run if"
          + " all comparisons hold, and operations to run otherwise. A comparison has the form"
          + " target(\"key\") relation \"value\"; the target is mod, create, version, value or"
          + " lease, the relation is =, !=, < or >. Operations are written like the commands get,"
          + " put and del.",
      "",
      "  mod(\"key1\") > \"0\"",
      "",
      "  put key1 \"overwrote-key1\"",
      "",
      "  put key1 \"created-key1\"",
      "  put key2 \"some extra key\"",
      ""
    },
    customSynopsis = "ctl txn [options]")
final class TxnCommand extends CtlCommand {
  private static final int NO_END = Integer.MAX_VALUE;

  @Option(
      names = {"-i", "--interactive"},
      description = "Print a prompt for each list.")
  private boolean interactive;

  TxnCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    noWords("txn command does not accept argument");
    List<Compare> compares = read("compares:", CompareLine::parse, NO_END);
    List<Op> then = read("success requests (get, put, del):", this::op, 1);
    List<Op> otherwise = read("failure requests (get, put, del):", this::op, 0);
    Txn txn = client().txn().when(compares).then(then).otherwise(otherwise);
    context().show(new KvViews.Committed(await(txn.commit())));
  }

  /**
   * Parses lines up to the next blank line.
   *
   * @param linesBeforeEnd after how many lines the input may end instead, since editors remove
   *     blank lines at the end of a file. At a prompt, the end of the input cancels the transaction
   */
  private <T> List<T> read(String prompt, Function<String, T> parser, int linesBeforeEnd) {
    if (interactive) {
      context().printLine(prompt);
    }
    List<T> found = new ArrayList<>();
    while (true) {
      String line = context().console().readLine();
      if (line == null && (interactive || found.size() < linesBeforeEnd)) {
        throw new Failure(Failure.BAD_INPUT, "EOF");
      }
      if (line == null || Typed.strip(line).isEmpty()) {
        return found;
      }
      found.add(parser.apply(Typed.strip(line)));
    }
  }

  private Op op(String line) {
    List<String> words = words(line);
    if (words.size() < 2) {
      throw new Failure(Failure.BAD_INPUT, "invalid txn compare request: " + line);
    }
    TxnOp command =
        switch (words.get(0)) {
          case "get" -> new GetCommand(context());
          case "put" -> new PutCommand(context());
          case "del" -> new DelCommand(context());
          default -> throw invalid(line);
        };
    try {
      CommandTree.settings(new CommandLine(command))
          .parseArgs(words.subList(1, words.size()).toArray(String[]::new));
    } catch (CommandLine.ParameterException e) {
      throw invalid(line);
    }
    return command.op();
  }

  private static List<String> words(String line) {
    try {
      return Words.of(line);
    } catch (IllegalArgumentException e) {
      throw new Failure(Failure.BAD_INPUT, String.valueOf(e.getMessage()));
    }
  }

  private static Failure invalid(String line) {
    return new Failure(Failure.BAD_INPUT, "invalid txn request: " + line);
  }
}
