package io.cornerstone.cli.inspect;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import java.time.Instant;
import java.util.Optional;

/** Keys and participants for tests. */
final class Samples {
  static final String ITEM = "7fffffff-0000000000000001-a-00";

  private Samples() {}

  static KeyValue key(String key, long revision) {
    return new KeyValue(Bytes.of(key), Bytes.EMPTY, revision, revision, 1, LeaseId.NONE);
  }

  /** It has asked at the second with the number of its token. */
  static Participant participant(long token, Participant.Role role, String mode) {
    Identity identity = new Identity("", "", "", 1, Instant.EPOCH);
    Note note = new Note(RecipeKind.LOCK, identity, Instant.ofEpochSecond(token));
    return new Participant(
        key("a/" + token, token),
        role,
        mode,
        1,
        Optional.of(note),
        Optional.empty(),
        Optional.empty(),
        false);
  }
}
