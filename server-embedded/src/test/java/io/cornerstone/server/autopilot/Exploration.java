package io.cornerstone.server.autopilot;

import static io.cornerstone.server.autopilot.Instances.voter;

import io.cornerstone.server.autopilot.ModelSite.Link;
import io.cornerstone.server.autopilot.Start.Content;
import io.cornerstone.server.autopilot.Start.Names;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Plays one {@link Start}, and checks the rules on two clusters. */
final class Exploration {
  private static final int EARLY_SECONDS = 4;
  private static final int LATE_SECONDS = 20;

  /** For the next lookup of the name, the next look at the addresses, and the meeting. */
  private static final int MEETING_SECONDS = 25;

  private static final long CURRENT_ID = 7;
  private static final long EARLIER_ID = 8;
  private static final String CURRENT = Content.CURRENT.name();

  private final Start start;
  private final ModelSite site = new ModelSite();
  private final Map<Integer, ModelHost> hosts = new TreeMap<>();
  private final Set<String> served = new TreeSet<>(); // Histories, since all have started.
  private boolean isHealed;

  Exploration(Start start) {
    this.start = start;
  }

  /** Fails with the rule that is broken. */
  void play() {
    fillDisks();
    if (start.isCurrentRunning()) {
      each(Content.CURRENT).forEach(ModelHost::start);
      site.pass(20);
      check(site.serving().size() == 1, "a majority with data does not resume");
    }
    site.trace("all start");
    site.links = (from, to) -> isCut(from, to) ? start.split() : Link.WORKS;
    site.check = this::checkStep;
    hosts.values().stream().filter(host -> host.process() == null).forEach(ModelHost::start);
    site.pass(start.healsLate() ? LATE_SECONDS : EARLY_SECONDS);

    site.trace("the split heals");
    isHealed = true;
    hosts.forEach((address, host) -> host.seeds = start.seeds(address, true));
    site.pass(MEETING_SECONDS);
    for (int second = 0; second < 5; second++) {
      checkEnd();
      site.pass(1);
    }
  }

  private boolean isCut(String from, String to) {
    return !isHealed && isInScope(to) && start.areApart(address(from), address(to));
  }

  /**
   * One directory is that of a cluster which has shrunk to one voter. Two are the majority of
   * three, and a fourth one is that of a standby.
   */
  private void fillDisks() {
    for (int address = 0; address < Start.ADDRESSES; address++) {
      if (start.places().get(address).content() != Content.NO_PROCESS) {
        hosts.put(address, site.add("" + address, start.seeds(address, false)));
      }
    }
    final List<MemberInfo> current = voters(Content.CURRENT, voter(11, "gone"));
    fill(Content.CURRENT, CURRENT_ID, current);
    fill(Content.COPY, CURRENT_ID, current);
    fill(Content.EARLIER, EARLIER_ID, voters(Content.EARLIER, voter(12, "gone")));
    if (!each(Content.BEFORE_RECOVERY).isEmpty()) {
      // The first current voter is the survivor, which has kept its id.
      final List<MemberInfo> old = voters(Content.BEFORE_RECOVERY, current.get(0));
      fill(Content.BEFORE_RECOVERY, CURRENT_ID, old);
      for (ModelHost host : hosts.values()) {
        if (host.history().equals(CURRENT) || host.history().equals(Content.COPY.name())) {
          Objects.requireNonNull(host.data).removed = ids(Content.BEFORE_RECOVERY);
          host.lineage = new Lineage(2000, 3000);
        }
      }
    }
  }

  private Set<Long> ids(Content content) {
    return new TreeSet<>(start.with(content).stream().map(address -> address + 1L).toList());
  }

  private List<MemberInfo> voters(Content content, MemberInfo third) {
    final List<MemberInfo> voters = new ArrayList<>();
    start.with(content).stream().limit(3).forEach(at -> voters.add(voter(at + 1, "" + at)));
    if (voters.size() == 2) {
      voters.add(third);
    }
    return voters;
  }

  private void fill(Content content, long clusterId, List<MemberInfo> voters) {
    final List<ModelHost> holders = each(content);
    for (int i = 0; i < holders.size(); i++) {
      final ModelHost host = holders.get(i);
      if (i < voters.size()) {
        host.with(new ModelMember(clusterId, voters.get(i).id(), content.name(), voters));
        host.lineage = new Lineage(0, 1000);
      } else {
        host.state = InstanceState.ofMember(clusterId, 1).renewed(site.random);
      }
    }
  }

  private void checkStep() {
    for (int i = 0; i < each(Content.COPY).size(); i++) {
      final ModelHost copy = each(Content.COPY).get(i);
      final ModelHost original = each(Content.CURRENT).get(i);
      check(
          isSplit(copy, original) || !copy.runsMember || copy.state.id() != original.state.id(),
          "a copy runs beside an original that answers");
    }
    for (ModelHost leader : site.serving()) {
      if (served.add(leader.history())) {
        site.trace(leader.url + " serves " + leader.history());
        checkFirstService(leader);
      }
    }
  }

  /** A second cluster may begin to serve only if nothing could have told it of the first. */
  private void checkFirstService(ModelHost leader) {
    final List<ModelHost> shown =
        leader.seeds.urls().stream()
            .map(url -> hosts.get(address(url)))
            .filter(Objects::nonNull)
            .toList();
    final long otherSecrets =
        shown.stream()
            .filter(host -> start.split() == Link.OTHER_SECRET && isCut(leader.url, host.url))
            .count();
    final boolean isFormed = leader.history().equals("formed");
    if (isFormed) {
      check(otherSecrets == 0, "a cluster forms beside another secret");
    } else if (!leader.history().equals(CURRENT)) {
      final long holders = count(host -> host.history().equals(leader.history()));
      check(otherSecrets < holders, "old data resumes beside as many other secrets");
    }
    if (isUndisturbed() && !isFormed && !leader.history().equals(CURRENT)) {
      check(
          shown.stream()
              .filter(host -> each(Content.CURRENT).contains(host))
              .allMatch(host -> start.healsLate() && isSplit(leader, host) || isLate(leader, host)),
          "old data resumes beside a cluster that it could have found");
    }
  }

  private boolean isSplit(ModelHost one, ModelHost other) {
    return start.areApart(address(one.url), address(other.url));
  }

  /** Whether the name has hidden the second host from the first at the start. */
  private boolean isLate(ModelHost one, ModelHost other) {
    return !start.seeds(address(one.url), false).urls().contains(other.url);
  }

  /** Whether the current cluster has served before the others started, and is not split itself. */
  private boolean isUndisturbed() {
    final List<ModelHost> current = each(Content.CURRENT);
    return start.isCurrentRunning()
        && current.stream().noneMatch(host -> isSplit(host, current.get(0)));
  }

  private void checkEnd() {
    final List<ModelHost> serving = site.serving();
    if (start.names() == Names.NAME_ONE_WAY) {
      check(serving.size() < 2 || serving.stream().allMatch(Exploration::warns), "no warning");
    } else {
      check(serving.size() < 2, "two clusters go on serving");
      check(
          count(host -> host.isReady() && host.data != null && !isServed(host.history())) == 0,
          "an instance of a cluster that does not serve is ready");
    }
    if (isUndisturbed()) {
      check(
          serving.stream().anyMatch(leader -> leader.history().equals(CURRENT)),
          "the cluster that has served all the time has stopped");
    }
    check(!serving.isEmpty() || !mustServe(), "no cluster serves, although one safely could");
    for (ModelHost host : hosts.values()) {
      for (String history : host.deleted) {
        check(
            isServed(history) || !(history.equals(CURRENT) || served.contains(history)),
            "confirmed writes are deleted");
      }
    }
  }

  private boolean isServed(String history) {
    return site.serving().stream().anyMatch(leader -> leader.history().equals(history));
  }

  private static boolean warns(ModelHost leader) {
    return leader.warnings.stream().anyMatch(line -> line.startsWith("two clusters have met"));
  }

  /** With data of two clusters, each may hold the other back. The operator must then choose. */
  private boolean mustServe() {
    final boolean hasData = !each(Content.CURRENT).isEmpty();
    if (!served.isEmpty()) {
      return true;
    }
    if (hasData) {
      return each(Content.EARLIER).size() < each(Content.CURRENT).size()
          && each(Content.COPY).isEmpty();
    }
    final int empty = each(Content.EMPTY).size();
    return start.names() == Names.LIST ? empty >= 3 : empty == Start.ADDRESSES;
  }

  private List<ModelHost> each(Content content) {
    return start.with(content).stream().map(hosts::get).toList();
  }

  private long count(Predicate<ModelHost> condition) {
    return hosts.values().stream().filter(condition).count();
  }

  private static boolean isInScope(String url) {
    return !url.equals("gone") && !url.isEmpty();
  }

  private static int address(String url) {
    return Integer.parseInt(url);
  }

  private void check(boolean holds, String broken) {
    if (!holds) {
      throw new AssertionError(broken + "\n" + start + "\n" + site.trace());
    }
  }
}
