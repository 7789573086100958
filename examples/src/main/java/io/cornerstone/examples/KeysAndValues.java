package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import java.io.PrintStream;

/**
 * Shows operations on keys and values: put, get, ranges, reads at an old revision, delete, and a
 * transaction that only writes if the key has not changed since.
 */
final class KeysAndValues {
  private static final String COLOR = "settings/color";
  private static final KeyRange SETTINGS = KeyRange.prefix("settings/");

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(KeysAndValues::run, endpoints);
  }

  static void run(Client client, PrintStream out) {
    long first = client.kv().put(COLOR, "red").join().revision();
    PutResult second = client.kv().put(COLOR, "blue", PutOptions.DEFAULT.withPrevKv()).join();
    out.println("before: " + second.prevKv().orElseThrow().value().utf8());

    client.kv().put("settings/size", "7").join();
    for (KeyValue kv : client.kv().get(SETTINGS).join().kvs()) {
      out.println(kv.key().utf8() + " = " + kv.value().utf8() + ", version " + kv.version());
    }

    GetResult past = client.kv().get(COLOR, GetOptions.DEFAULT.withRevision(first)).join();
    out.println("at the first revision: " + past.first().orElseThrow().value().utf8());

    setIfUnchanged(client, second.revision(), "green", out);
    setIfUnchanged(client, second.revision(), "black", out);

    DeleteResult deleted = client.kv().delete(SETTINGS).join();
    out.println("deleted: " + deleted.deleted());
  }

  /** A failed compare is a result, not an error. */
  private static void setIfUnchanged(Client client, long revision, String color, PrintStream out) {
    TxnResult result =
        client
            .txn()
            .when(Compare.modRevision(COLOR, Relation.EQUAL, revision))
            .then(Op.put(COLOR, color))
            .otherwise(Op.get(COLOR))
            .commit()
            .join();
    if (result.succeeded()) {
      out.println("set to " + color);
    } else {
      String found = result.get(0).first().orElseThrow().value().utf8();
      out.println("not set to " + color + ": the color is now " + found);
    }
  }
}
