package io.cornerstone.cli.ctl.command;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.cornerstone.cli.ctl.print.Form;
import io.cornerstone.cli.ctl.recipes.RecipeText;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Page;
import io.cornerstone.cli.inspect.RecipeJson;
import io.cornerstone.cli.inspect.TimerList;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.CornerstoneException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.operator.Quota;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.Option;

/**
 * Base class of the commands {@code recipes …}. Nothing that they print has a control character.
 */
abstract class RecipesCommand extends CtlCommand {
  private final Clock clock;

  /** The options of a list. */
  static final class Paging {
    @Option(names = "--limit", description = "Maximum number of entries; default 100.")
    private int limit = 100;

    @Option(names = "--cursor", description = "Continue a list where an earlier call has stopped.")
    private String cursor = "";

    /** Reads pages, given a cursor and a limit, until there are enough entries or no more. */
    <T> Page<T> collect(BiFunction<String, Integer, Page<T>> read) {
      if (limit < 1) {
        throw new Failure(Failure.BAD_FEATURE, "--limit must be positive");
      }
      List<T> items = new ArrayList<>();
      List<KeyRange> skipped = new ArrayList<>();
      List<String> tooLong = new ArrayList<>();
      Optional<String> next = Optional.of(cursor);
      while (next.isPresent() && items.size() < limit) {
        Page<T> page = read.apply(next.get(), Math.min(limit - items.size(), Inspector.LIMIT_MAX));
        items.addAll(page.items());
        skipped.addAll(page.skipped());
        tooLong.addAll(page.tooLong());
        next = page.next();
      }
      return new Page<>(items, next, skipped, tooLong);
    }
  }

  RecipesCommand(Context context, Clock clock) {
    super(context);
    this.clock = clock;
  }

  abstract void inspect();

  @Override
  final void run() {
    if (context().options().form() == Form.FIELDS) {
      throw Context.notSupported(Form.FIELDS);
    }
    try {
      inspect();
      Bytes readable = Bytes.of((words().isEmpty() ? "" : words().get(0)) + "/");
      Quota.warning(client(), readable).ifPresent(warning -> remark("Warning: " + warning));
    } catch (CornerstoneException | IllegalStateException e) {
      throw new Failure(Failure.ERROR, context().reason(e));
    } catch (IllegalArgumentException e) {
      throw Failure.arguments(String.valueOf(e.getMessage()));
    }
  }

  final void remarkTooLong(Page<?> page) {
    for (String name : page.tooLong()) {
      remark("Skipped " + name + ", whose name is too long for the cluster's limit on a request.");
    }
  }

  final Inspector inspector() {
    return new Inspector(client(), clock);
  }

  /** The timers that a name of dead letters stands for; empty for a queue. */
  final Optional<TimerList> timersBehind(String name) {
    Optional<TimerList> timers = TimerList.behind(client(), name);
    if (timers.isEmpty() && new TimerList(client(), name).hasDeadLetters()) {
      remark(
          "This is the queue. For the dead letters of the timers, name '"
              + name
              + TimerKeys.SUFFIX
              + "'.");
    }
    return timers;
  }

  /** The only operand, or an empty text. */
  final String prefix() {
    return words().isEmpty() ? "" : onlyWord("the command accepts at most one prefix");
  }

  final void print(JsonElement json, Function<RecipeText, String> text) {
    Form form = context().options().form();
    String output =
        form == Form.JSON
            ? Printable.of(json.toString()) + "\n"
            : text.apply(new RecipeText(clock.instant(), form == Form.TABLE));
    context().print(output.getBytes(StandardCharsets.UTF_8));
  }

  /** Prints a list, and on standard error what it lacks. */
  final <T> void print(
      Page<T> page, Function<T, JsonObject> json, Function<RecipeText, String> text, String none) {
    print(RecipeJson.of(page, json), text);
    if (page.items().isEmpty()) {
      remark(none);
    }
    page.next().ifPresent(cursor -> remark("There can be more: continue with --cursor " + cursor));
  }

  /** Tells a person something on standard error. */
  final void remark(String line) {
    if (context().options().form() != Form.JSON) {
      context().console().remark(line);
    }
  }
}
