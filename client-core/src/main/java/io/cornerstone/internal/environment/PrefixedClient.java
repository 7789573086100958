package io.cornerstone.internal.environment;

import io.cornerstone.client.Client;

/** A view of a client, whose keys can have a longer prefix than its configuration names. */
public interface PrefixedClient {
  /** What the keys of this client begin with in the store. */
  String prefixInStore();

  /** What the keys of any client begin with in the store. */
  static String prefixOf(Client client) {
    return client instanceof PrefixedClient view
        ? view.prefixInStore()
        : client.config().keyPrefix();
  }
}
