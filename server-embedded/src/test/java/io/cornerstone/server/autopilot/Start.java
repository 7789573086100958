package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.ModelSite.Link;
import io.cornerstone.server.autopilot.discovery.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One case of the exploration: what is at four addresses, and how they see each other at first.
 *
 * @param places the addresses; those that are apart are split from the others
 * @param split the links between the two sides, until they heal
 * @param isCurrentRunning whether the current cluster has served for a while when the others start
 */
record Start(
    List<Place> places, Names names, Link split, boolean healsLate, boolean isCurrentRunning) {
  static final int ADDRESSES = 4;

  /** What is at an address. */
  enum Content {
    NO_PROCESS,
    EMPTY,
    CURRENT,
    /** The data of an earlier cluster, which had another id. */
    EARLIER,
    /** The data of a voter from before the recovery that has made the current cluster. */
    BEFORE_RECOVERY,
    /** A copy of the directory of a current voter. */
    COPY
  }

  /** What the configured addresses show. */
  enum Names {
    LIST,
    NAME,
    /** Until the split heals, the name shows each side only its own addresses. */
    NAME_OF_EACH_SIDE,
    /** The name never shows the addresses that are apart to the other side. */
    NAME_ONE_WAY
  }

  record Place(Content content, boolean isApart) {
    @Override
    public String toString() {
      return content + (isApart ? " apart" : "");
    }
  }

  /**
   * Returns all cases. Addresses are interchangeable, so only the sorted order of the places is
   * kept. So are the sides, unless the name works one way.
   */
  static List<Start> all() {
    final List<Start> all = new ArrayList<>();
    for (List<Place> places : sorted(ADDRESSES, 0)) {
      for (Names names : Names.values()) {
        for (Link split : Link.values()) {
          for (int flags = 0; flags < 4; flags++) {
            all.add(new Start(places, names, split, flags % 2 == 1, flags / 2 == 1));
          }
        }
      }
    }
    return all.stream().filter(Start::isDistinct).toList();
  }

  private static List<List<Place>> sorted(int count, int firstKind) {
    if (count == 0) {
      return List.of(List.of());
    }
    final List<List<Place>> all = new ArrayList<>();
    for (int kind = firstKind; kind < 2 * Content.values().length; kind++) {
      for (List<Place> rest : sorted(count - 1, kind)) {
        final List<Place> places = new ArrayList<>(rest);
        places.add(0, new Place(Content.values()[kind / 2], kind % 2 == 1));
        all.add(places);
      }
    }
    return all;
  }

  /** Whether the case can occur, and differs from the simpler ones. */
  private boolean isDistinct() {
    final int current = with(Content.CURRENT).size();
    final boolean needsCurrent = isCurrentRunning || !with(Content.BEFORE_RECOVERY).isEmpty();
    if (with(Content.COPY).size() > current
        || (current == 0 && (needsCurrent || !with(Content.EARLIER).isEmpty()))) {
      return false;
    }
    final List<Place> running =
        places.stream().filter(place -> place.content() != Content.NO_PROCESS).toList();
    if (places.stream().noneMatch(Place::isApart)) {
      return split == Link.WORKS && !healsLate && (names == Names.LIST || names == Names.NAME);
    }
    return running.stream().map(Place::isApart).distinct().count() == 2
        && (names == Names.NAME_ONE_WAY || !running.get(0).isApart())
        && (split != Link.WORKS || names == Names.NAME_OF_EACH_SIDE);
  }

  /** Returns the numbers of the addresses with this content. */
  List<Integer> with(Content content) {
    return IntStream.range(0, ADDRESSES)
        .filter(address -> places.get(address).content() == content)
        .boxed()
        .toList();
  }

  boolean areApart(int one, int other) {
    return places.get(one).isApart() != places.get(other).isApart();
  }

  Seeds seeds(int asker, boolean isHealed) {
    final boolean showsAll =
        switch (names) {
          case LIST, NAME -> true;
          case NAME_OF_EACH_SIDE -> isHealed;
          case NAME_ONE_WAY -> places.get(asker).isApart();
        };
    return new Seeds(
        IntStream.range(0, ADDRESSES)
            .filter(address -> showsAll || !areApart(asker, address))
            .mapToObj(Integer::toString)
            .toList(),
        names == Names.LIST);
  }
}
