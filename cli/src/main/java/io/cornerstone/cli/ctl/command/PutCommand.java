package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Op;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "put",
    description = {
      "Puts the given key into the store.",
      "Without a value, reads it from standard input. After --, a value may start with a dash."
    },
    customSynopsis = "ctl put [options] <key> [<value>]")
final class PutCommand extends CtlCommand implements TxnOp {
  private static final String WORDS =
      "put command needs 1 argument and input from stdin or 2 arguments";

  @Option(names = "--lease", description = "Lease id, in hexadecimal, to attach to the key.")
  private String lease = "0";

  @Option(names = "--prev-kv", description = "Print the previous key-value pair.")
  private boolean prevKv;

  @Option(names = "--ignore-value", description = "Keep the current value of the key.")
  private boolean ignoreValue;

  @Option(names = "--ignore-lease", description = "Keep the current lease of the key.")
  private boolean ignoreLease;

  PutCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    Op.Put put = put();
    context()
        .show(new KvViews.Done(await(client().kv().put(put.key(), put.value(), put.options()))));
  }

  @Override
  public Op op() {
    if (!ignoreValue && words().size() == 1) {
      throw Failure.arguments(WORDS); // The input is the rest of the transaction, not a value.
    }
    return put();
  }

  private Op.Put put() {
    List<String> words = words();
    if (words.isEmpty()) {
      throw Failure.arguments(WORDS);
    }
    if (ignoreValue && words.size() > 1) {
      throw Failure.arguments("put command needs only 1 argument when 'ignore-value' is set");
    }
    PutOptions options = PutOptions.DEFAULT.withLease(Numbers.lease(lease, "lease ID"));
    options = prevKv ? options.withPrevKv() : options;
    options = ignoreValue ? options.withIgnoreValue() : options;
    options = ignoreLease ? options.withIgnoreLease() : options;
    return new Op.Put(Bytes.of(words.get(0)), value(words), options);
  }

  private Bytes value(List<String> words) {
    if (ignoreValue) {
      return Bytes.EMPTY;
    }
    if (words.size() > 1) {
      return Bytes.of(words.get(1));
    }
    Bytes input = Bytes.of(context().console().readAll());
    if (input.isEmpty()) {
      throw Failure.arguments(WORDS);
    }
    return input;
  }
}
