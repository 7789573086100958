package io.cornerstone.recipes.group;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;

/**
 * A member of a {@link Group}.
 *
 * @param key identifies this membership; a process that joins again can have the same key
 * @param value the value that the member has set
 * @param joinedAt the revision at which it joined
 * @param lease the lease of its session
 */
public record GroupMember(Bytes key, Bytes value, long joinedAt, LeaseId lease) {
  static GroupMember of(KeyValue kv) {
    return new GroupMember(kv.key(), kv.value(), kv.createRevision(), kv.lease());
  }
}
