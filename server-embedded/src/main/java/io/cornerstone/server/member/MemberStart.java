package io.cornerstone.server.member;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.datadir.NewCluster;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a member, and how it is created.
 *
 * @param walDir the directory of its log; null if it is in {@code dataDir}
 * @param origin describes the member if the directory is empty, and checks a restored one
 * @param expected the cluster and member to which existing data must belong; null to accept any
 * @param forcesNewCluster whether all other members are removed, see {@link NewCluster}
 * @param sizes maximum sizes of the files
 */
public record MemberStart(
    Path dataDir,
    @Nullable Path walDir,
    Origin origin,
    @Nullable InitialCluster expected,
    boolean forcesNewCluster,
    FileSizes sizes) {

  /** Determines the member and cluster for an empty directory. */
  public interface Origin {
    /**
     * May block.
     *
     * @throws IOException with a message of one line, if the member cannot be determined. The
     *     directory records a {@link io.cornerstone.server.datadir.RefusedIdException}.
     */
    InitialCluster find() throws IOException;

    /** The store starts at this revision or above; 0 for etcd's first revision. */
    default long revision() {
      return 0;
    }

    /**
     * Whether a founder with an empty log takes part in Raft only after its peers have confirmed
     * that it has not served. Static membership needs that, since a lost disk does not change the
     * id.
     */
    default boolean needsConfirmation() {
      return false;
    }

    /** Writes the marks of a new store. */
    default void mark(Engine engine) {}

    /**
     * Checks a restored member before its first start. May block.
     *
     * @throws IOException with a message of one line, if the member must not start
     */
    default void checkRestored(InitialCluster restored) throws IOException {}

    /**
     * Checks a member before it forces a new cluster. May block.
     *
     * @throws IOException with a message of one line, if the member must not start
     */
    default void checkForced(Wal.Metadata identity, List<Member> otherVoters) throws IOException {}
  }

  /** With the default file sizes. */
  public MemberStart(
      Path dataDir,
      @Nullable Path walDir,
      Origin origin,
      @Nullable InitialCluster expected,
      boolean forcesNewCluster) {
    this(dataDir, walDir, origin, expected, forcesNewCluster, FileSizes.DEFAULT);
  }

  /**
   * An initial member of a new cluster.
   *
   * @param mayFound whether an empty directory is accepted
   * @param mustMatch whether existing data must belong to that cluster and member
   */
  public MemberStart(Path dataDir, InitialCluster initial, boolean mayFound, boolean mustMatch) {
    this(
        dataDir,
        null,
        () -> {
          if (!mayFound) {
            throw new IOException("data directory " + dataDir + " is empty");
          }
          return initial;
        },
        mustMatch ? initial : null,
        false);
  }

  /** Limits the cache of the store to its share. */
  MemberStart within(MemoryBudget memory) {
    return withSizes(sizes.withCacheBytesMax(memory.cacheBytes()));
  }

  public MemberStart withSizes(FileSizes other) {
    return new MemberStart(dataDir, walDir, origin, expected, forcesNewCluster, other);
  }
}
