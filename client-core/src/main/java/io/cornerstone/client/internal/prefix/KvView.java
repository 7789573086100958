package io.cornerstone.client.internal.prefix;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.Kv;

/** A {@link Kv} that passes its calls to another one, possibly with other keys. */
public interface KvView {
  /** The {@link Kv} that gets the calls. */
  Kv kv();

  /** Translates keys of this view into keys of the whole store. */
  KeyRange inStore(KeyRange range);

  /** As {@link #inStore(KeyRange)}. Assumes that a wrapper of the user changes no keys. */
  static KeyRange inStore(Kv kv, KeyRange range) {
    return kv instanceof KvView view ? view.inStore(range) : range;
  }

  /** Returns what lies below all views: the {@link Kv} of a client, or a wrapper of the user. */
  static Kv base(Kv kv) {
    return kv instanceof KvView view ? base(view.kv()) : kv;
  }
}
