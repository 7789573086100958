package io.cornerstone.server.apply;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.mvcc.Engine;

/** Changes the members in a store that no member uses. */
public final class SoleMember {
  private SoleMember() {}

  /** Removes all members but this voter. The caller commits, and opens the store anew. */
  public static void write(Engine engine, Member survivor) {
    MemberRegistry.open(engine).keepOnly(survivor);
  }
}
