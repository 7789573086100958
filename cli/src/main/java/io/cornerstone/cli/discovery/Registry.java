package io.cornerstone.cli.discovery;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The place where the members of one new cluster register. Calls block. */
interface Registry {
  /** The registry rejects the member, and a retry would not help. */
  final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    RefusedException(String message) {
      super("discovery: " + message);
    }
  }

  /** Returns the text that the operator has stored as the size of the cluster. */
  Optional<String> size() throws IOException;

  /** Returns the members in the order of their registration. */
  List<Registration> members() throws IOException;

  /** Returns the {@link Registration#key} of a member. */
  String key(long memberId);

  /** Registers a member. Can be repeated. */
  void register(String key, String member) throws IOException;
}
