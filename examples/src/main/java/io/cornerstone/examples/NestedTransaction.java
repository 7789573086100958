package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import java.io.PrintStream;

/**
 * Shows a transaction inside a transaction: one atomic request with three possible outcomes. If the
 * shop is open, an order is booked while there is stock, and put on the waiting list otherwise.
 */
final class NestedTransaction {
  private static final String SHOP = "shop/state";
  private static final String STOCK = "shop/stock";

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(NestedTransaction::run, endpoints);
  }

  static void run(Client client, PrintStream out) {
    client.kv().put(STOCK, "1").join();
    out.println("17: " + order(client, "17"));
    client.kv().put(SHOP, "open").join();
    out.println("18: " + order(client, "18"));
    out.println("19: " + order(client, "19"));
  }

  /** The compares of both levels see the store as it was before the request. */
  private static String order(Client client, String id) {
    TxnResult result =
        client
            .txn()
            .when(Compare.value(SHOP, Relation.EQUAL, "open"))
            .then(
                Op.when(Compare.value(STOCK, Relation.EQUAL, "1"))
                    .then(Op.put(STOCK, "0"), Op.put("shop/orders/" + id, "booked"))
                    .otherwise(Op.put("shop/waiting/" + id, "")))
            .commit()
            .join();
    if (!result.succeeded()) {
      return "the shop is closed";
    }
    return result.nested(0).succeeded() ? "booked" : "on the waiting list";
  }
}
