package io.cornerstone.server.sim;

import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.instance.SnapshotFolder;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The pods of one application and its DNS name. Each start takes the address that was freed last,
 * by whichever application.
 */
final class Replicas {
  private record Cached(List<String> urls, long until) {}

  private static final int HOSTS = 5;
  private static final int ZONES = 3;

  private final Site site;
  private final Deque<String> freeUrls;
  private final boolean isNamed;
  private final boolean listsLeavers;
  private final Fleet fleet;
  private final List<Location> hosts = new ArrayList<>();
  private final Map<SimInstance, Cached> caches = new HashMap<>();

  /**
   * @param isNamed without a cluster name, DNS never leads to another application
   */
  Replicas(
      Site site,
      Deque<String> freeUrls,
      String application,
      boolean isNamed,
      int voters,
      Optional<SnapshotFolder> snapshots) {
    this.site = site;
    this.freeUrls = freeUrls;
    this.isNamed = isNamed;
    this.listsLeavers = site.random().nextBoolean();
    final boolean hasZones = site.random().nextBoolean();
    for (int i = 0; i < HOSTS; i++) {
      hosts.add(new Location("host" + i, hasZones ? "zone" + i % ZONES : "", false));
    }
    this.fleet =
        new Fleet(
            site,
            new SimInstance.Settings(
                application, isNamed ? application : "", voters, this::resolve, snapshots));
  }

  Fleet fleet() {
    return fleet;
  }

  /** Returns the pods that run and stay, in the order of their first starts. */
  List<SimInstance> staying() {
    return fleet.machines().stream().filter(pod -> pod.isUp() && !pod.isLeaving()).toList();
  }

  List<SimInstance> voters() {
    return staying().stream().filter(SimInstance::isVoter).toList();
  }

  /** Whether a voter was removed after others had taken all votes, and are less crowded. */
  boolean hasVoteMoved(long id, List<SimInstance> holders, int crowdingBefore) {
    final List<SimInstance> others = new ArrayList<>(voters());
    others.removeAll(holders);
    return fleet.leader().stream().anyMatch(leader -> !leader.lists(id))
        && others.size() >= fleet.voters()
        && crowding(others) < crowdingBefore;
  }

  /** Returns the hosts. If they have zones, the first three are in different ones. */
  List<Location> hosts() {
    return hosts;
  }

  /** Counts the pairs in one zone and, with less weight, those on one host. */
  static int crowding(List<SimInstance> some) {
    int weight = 0;
    for (int i = 0; i < some.size(); i++) {
      for (int j = 0; j < i; j++) {
        final Location one = some.get(i).location();
        final Location other = some.get(j).location();
        if (one.host().equals(other.host())) {
          weight += 101;
        } else if (!one.zone().isEmpty() && one.zone().equals(other.zone())) {
          weight += 100;
        }
      }
    }
    return weight;
  }

  SimInstance startEmpty() {
    return startEmpty(hosts.get(site.random().nextInt(HOSTS)));
  }

  SimInstance startEmpty(Location host) {
    final SimInstance pod = fleet.add("");
    pod.place(host);
    start(pod);
    return pod;
  }

  /** Starts a pod with the disk that it has. */
  void start(SimInstance pod) {
    if (!fleet.machines().contains(pod)) {
      fleet.machines().add(pod);
    }
    pod.moveTo(freeUrls.removeFirst());
    pod.start();
  }

  /** Starts pods with their disks. For this long, their calls to the others get no answer. */
  void startCutOff(List<SimInstance> some, long nanos) {
    site.partition(some);
    some.forEach(this::start);
    site.run(nanos);
    site.partition(List.of());
  }

  /** Begins an orderly stop. */
  void stop(SimInstance pod) {
    pod.leave(() -> gone(pod));
  }

  void crash(SimInstance pod) {
    pod.kill(true);
    gone(pod);
  }

  private void gone(SimInstance pod) {
    fleet.machines().remove(pod);
    caches.remove(pod);
    freeUrls.addFirst(pod.url());
  }

  /** An answer is cached for up to 30 s, but always shows one instance with data if one runs. */
  private Seeds resolve(SimInstance asker) {
    final long now = site.events().now();
    Cached cached = caches.get(asker);
    if (cached == null || cached.until() < now) {
      final List<SimInstance> listed = listsLeavers ? fleet.machines() : staying();
      final List<String> found = new ArrayList<>(listed.stream().map(SimInstance::url).toList());
      if (cached == null && isNamed && site.random().nextInt(4) == 0) {
        // The DNS server still has an address that has passed to the other application.
        site.shuffled(strangers()).stream().limit(1).forEach(other -> found.add(other.url()));
      }
      cached = new Cached(found, now + site.random().nextLong(30 * SimEvents.SECOND));
      caches.put(asker, cached);
    }
    final Set<String> urls = new TreeSet<>(cached.urls());
    if (!isNamed) {
      strangers().forEach(other -> urls.remove(other.url()));
    }
    final List<String> withData =
        fleet.machines().stream()
            .filter(pod -> pod.member().isPresent() && !pod.equals(asker))
            .map(SimInstance::url)
            .toList();
    if (!withData.isEmpty() && withData.stream().noneMatch(urls::contains)) {
      urls.add(withData.get(0));
    }
    return new Seeds(List.copyOf(urls), false);
  }

  private List<SimInstance> strangers() {
    return site.machines().stream().filter(other -> !fleet.machines().contains(other)).toList();
  }
}
