package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.print.Form;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.cli.ctl.text.GoQuote;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetOptions.SortOrder;
import io.cornerstone.client.kv.GetOptions.SortTarget;
import io.cornerstone.client.txn.Op;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "get",
    description = "Gets the key or a range of keys.",
    customSynopsis = "ctl get [options] <key> [range_end]")
final class GetCommand extends CtlCommand implements TxnOp {
  @Option(names = "--consistency", description = "Linearizable (l, default) or serializable (s).")
  private String consistency = "l";

  @Option(names = "--order", description = "Sort order: ASCEND (default) or DESCEND.")
  private String order = "";

  @Option(names = "--sort-by", description = "Sort target: CREATE, KEY, MODIFY, VALUE or VERSION.")
  private String sortBy = "";

  @Option(names = "--limit", description = "Maximum number of keys; default all.")
  private long limit;

  @Option(names = "--prefix", description = "Get all keys with this prefix.")
  private boolean prefix;

  @Option(names = "--from-key", description = "Get all keys greater than or equal to the key.")
  private boolean fromKey;

  @Option(names = "--rev", description = "Revision to read at; default the latest.")
  private long rev;

  @Option(names = "--keys-only", description = "Get only the keys.")
  private boolean keysOnly;

  @Option(
      names = "--count-only",
      description = "Get only the number of keys; needs --write-out=fields.")
  private boolean countOnly;

  @Option(
      names = "--print-value-only",
      description = "Print only values; needs --write-out=simple.")
  private boolean printValueOnly;

  @Option(names = "--min-mod-rev", description = "Lowest mod revision of the keys.")
  private long minModRev;

  @Option(names = "--max-mod-rev", description = "Highest mod revision of the keys.")
  private long maxModRev;

  @Option(names = "--min-create-rev", description = "Lowest create revision of the keys.")
  private long minCreateRev;

  @Option(names = "--max-create-rev", description = "Highest create revision of the keys.")
  private long maxCreateRev;

  GetCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    KeyRange range = range();
    GetOptions options = options();
    Form form = context().options().form();
    if (countOnly && form != Form.FIELDS) {
      throw Failure.arguments("--count-only is only for `--write-out=fields`");
    }
    if (printValueOnly && form != Form.SIMPLE) {
      throw Failure.arguments("print-value-only is only for `--write-out=simple`");
    }
    context()
        .show(
            new KvViews.Got(await(client().kv().get(range, options))),
            new Text.Style(context().options().isHex(), printValueOnly));
  }

  @Override
  public Op op() {
    return Op.get(range(), options());
  }

  private KeyRange range() {
    List<String> words = words();
    if (words.isEmpty()) {
      throw Failure.arguments(
          "get command needs one argument as key and an optional argument as range_end");
    }
    if (keysOnly && countOnly) {
      throw Failure.arguments(
          "`--keys-only` and `--count-only` cannot be set at the same time, choose one");
    }
    return Ranges.of(words, prefix, fromKey);
  }

  private GetOptions options() {
    GetOptions options =
        GetOptions.DEFAULT
            .withLimit(limit)
            .withRevision(Math.max(0, rev))
            .withSort(sortTarget(), sortOrder())
            .withModRevision(minModRev, maxModRev)
            .withCreateRevision(minCreateRev, maxCreateRev);
    if (isSerializable()) {
      options = options.withSerializable();
    }
    if (keysOnly) {
      options = options.withKeysOnly();
    }
    return countOnly ? options.withCountOnly() : options;
  }

  private boolean isSerializable() {
    return switch (consistency) {
      case "s" -> true;
      case "l" -> false;
      default ->
          throw new Failure(
              Failure.BAD_FEATURE, "unknown consistency flag " + GoQuote.of(consistency));
    };
  }

  private SortOrder sortOrder() {
    return switch (order.toUpperCase(Locale.ROOT)) {
      case "" -> SortOrder.NONE;
      case "ASCEND" -> SortOrder.ASCENDING;
      case "DESCEND" -> SortOrder.DESCENDING;
      default -> throw new Failure(Failure.BAD_FEATURE, "bad sort order " + order);
    };
  }

  private SortTarget sortTarget() {
    return switch (sortBy.toUpperCase(Locale.ROOT)) {
      case "", "KEY" -> SortTarget.KEY;
      case "CREATE" -> SortTarget.CREATE_REVISION;
      case "MODIFY" -> SortTarget.MOD_REVISION;
      case "VALUE" -> SortTarget.VALUE;
      case "VERSION" -> SortTarget.VERSION;
      default -> throw new Failure(Failure.BAD_FEATURE, "bad sort target " + sortBy);
    };
  }
}
