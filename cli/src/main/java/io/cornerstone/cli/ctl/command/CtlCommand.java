package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.print.Form;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Base class of all commands that take operands. */
abstract class CtlCommand implements Callable<Integer> {
  /** The groups of commands that an operator needs when endpoints disagree on their cluster. */
  private static final Set<String> EXAMINE_CLUSTERS = Set.of("endpoint", "member");

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(hidden = true)
  private List<String> operands = new ArrayList<>();

  private final Context context;

  CtlCommand(Context context) {
    this.context = context;
  }

  /** Runs the command; a {@link Failure} ends it with an exit code other than 0. */
  abstract void run();

  /** Returns whether the command supports the table format. */
  boolean hasTable() {
    return false;
  }

  @Override
  public final Integer call() {
    // Checked first, so that no change is made whose result cannot be printed.
    if (context.options().form() == Form.TABLE && !hasTable()) {
      throw Context.notSupported(Form.TABLE);
    }
    if (spec.parent() != null && EXAMINE_CLUSTERS.contains(spec.parent().name())) {
      context.acceptAnyCluster();
    }
    run();
    return 0;
  }

  final Context context() {
    return context;
  }

  final Client client() {
    return context.client();
  }

  final <T> T await(CompletableFuture<T> answer) {
    return context.await(answer);
  }

  /** Returns the operands before {@code --}. */
  final List<String> head() {
    return operands;
  }

  /** Returns all operands, including those after {@code --}. */
  final List<String> words() {
    List<String> words = new ArrayList<>(operands);
    words.addAll(context.tail());
    return words;
  }

  /** Returns the only operand; any other number ends the command with this message. */
  final String onlyWord(String otherwise) {
    List<String> words = words();
    if (words.size() != 1) {
      throw Failure.arguments(otherwise);
    }
    return words.get(0);
  }

  /** Ends the command with this message if there are operands. */
  final void noWords(String otherwise) {
    if (!words().isEmpty()) {
      throw Failure.arguments(otherwise);
    }
  }
}
