package io.cornerstone.server.member;

import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.MalformedCommandException;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.raft.Entry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The client URLs that members have published in the part of the log that was not applied at the
 * start. Such an entry proves that its member has served, even if it is not known to be committed.
 *
 * @param clientUrls the URLs by member id
 */
record LoggedPublications(Map<Long, List<String>> clientUrls) {
  static LoggedPublications of(DataDirectory.Opened opened) {
    final long applied = opened.stateMachine().applier().applied().index();
    final Map<Long, List<String>> found = new TreeMap<>();
    for (Entry entry : opened.restored().tail()) {
      if (entry.index() > applied && !entry.data().isEmpty()) {
        publisher(entry).ifPresent(member -> found.put(member.getID(), member.getClientURLsList()));
      }
    }
    return new LoggedPublications(found);
  }

  private static Optional<Member> publisher(Entry entry) {
    try {
      final Command command = Command.decode(entry.data());
      return command.kind() == CommandKind.MEMBER_PUBLISH
          ? Optional.of(Member.parseFrom(command.payload()))
          : Optional.empty();
    } catch (InvalidProtocolBufferException | MalformedCommandException e) {
      return Optional.empty(); // The member reports this entry when it applies it.
    }
  }

  /** Adds the logged URLs to a member that has none. */
  Member addTo(Member member) {
    final List<String> logged = clientUrls.get(member.getID());
    return logged == null || member.getClientURLsCount() > 0
        ? member
        : member.toBuilder().addAllClientURLs(logged).build();
  }
}
