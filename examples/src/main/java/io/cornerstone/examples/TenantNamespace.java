package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.view.Namespace;
import java.io.PrintStream;

/**
 * Shows namespaces: each tenant has its own view of the store, with all operations of a client, and
 * cannot access the keys of another tenant, not even with a range over all keys.
 */
final class TenantNamespace {
  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(TenantNamespace::run, endpoints);
  }

  static void run(Client client, PrintStream out) {
    Keyspace first = Namespace.of(client, "tenants/1/");
    Keyspace second = Namespace.of(client, "tenants/2/");
    first.kv().put("color", "red").join();
    second.kv().put("color", "blue").join();
    print("tenant 1", first, KeyRange.all(), out);
    print("tenant 2", second, KeyRange.all(), out);

    first.kv().delete(KeyRange.all()).join();
    print("the store", client, KeyRange.prefix("tenants/"), out);
  }

  private static void print(String name, Keyspace keyspace, KeyRange range, PrintStream out) {
    for (KeyValue kv : keyspace.kv().get(range).join().kvs()) {
      out.println(name + " has " + kv.key().utf8() + " = " + kv.value().utf8());
    }
  }
}
