package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.autopilot.state.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A machine of a {@link ModelSite}: its disk, a real autopilot, and a {@link ModelMember}. */
final class ModelHost implements Effects {
  final String url;
  final List<String> warnings = new ArrayList<>();
  final List<RecoveryResult> recoveries = new ArrayList<>();

  /** The histories of the data that it has deleted. */
  final List<String> deleted = new ArrayList<>();

  /** The histories of the data that it has set aside. */
  final List<String> setAside = new ArrayList<>();

  boolean isTemporary;
  InstanceState state;
  @Nullable ModelMember data;
  Lineage lineage = Lineage.UNKNOWN;
  String stop = "";
  long revision = 1;
  long clockAhead;
  Seeds seeds;
  String clusterName = "shop";
  boolean runsMember;

  /** Its member takes no part in Raft, and does not notice that it has lost the leadership. */
  boolean isMemberFrozen;

  private final ModelSite site;
  private @Nullable Autopilot process;
  private long nextTick;
  private long nextLookup;

  ModelHost(ModelSite site, String url, Seeds seeds) {
    this.site = site;
    this.url = url;
    this.seeds = seeds;
    this.state = InstanceState.blank(site.random);
  }

  /** Puts the data of a member on its disk. */
  ModelHost with(ModelMember member) {
    data = member;
    state = InstanceState.ofMember(member.clusterId, member.id);
    return this;
  }

  ModelHost start() {
    final Location location = new Location(url, "", false);
    final Profile profile =
        new Profile(site.random.nextLong(), url, url, 3, true, clusterName, location, true);
    runsMember = false;
    process =
        new Autopilot(
            profile,
            new Stored(state, lineage, stop),
            ModelSite.TIMING,
            site.random,
            this,
            site.now);
    nextLookup = site.now;
    return this;
  }

  void kill() {
    process = null;
    runsMember = false;
  }

  @Nullable Autopilot process() {
    return process;
  }

  Autopilot autopilot() {
    return Objects.requireNonNull(process);
  }

  boolean isReady() {
    return process != null && process.obstacle(true, site.now).isEmpty();
  }

  /** Returns its member if that runs now. */
  @Nullable ModelMember member() {
    return runsMember && data != null && data.isUp(site.now) ? data : null;
  }

  /** Whether its member could grant a lock now. */
  boolean serves() {
    final ModelMember member = member();
    return member != null && member.serves(site.now);
  }

  String history() {
    return data == null ? "" : data.history;
  }

  void stepMember() {
    final ModelMember own = member();
    if (own == null || isMemberFrozen) {
      return;
    }
    final Map<Long, String> heard = autopilot().addresses(site.now);
    final List<ModelMember> peers = new ArrayList<>();
    for (MemberInfo listed : own.members) {
      final String at =
          heard.getOrDefault(listed.id(), listed.peerUrls().stream().findFirst().orElse(""));
      final ModelMember peer = site.memberAt(url, at);
      if (peer != null && peer.clusterId == own.clusterId && peer.id == listed.id()) {
        peers.add(peer);
      }
    }
    peers.remove(own);
    own.step(peers, site.now);
  }

  /** Does what {@code AutopilotLoop} does, with its pauses. */
  void stepAutopilot() {
    final Autopilot autopilot = process;
    final long now = site.now;
    if (autopilot == null || (now < nextTick && autopilot.isResting(now))) {
      return;
    }
    if (now >= nextLookup) {
      autopilot.resolved(seeds, now);
      nextLookup = now + (autopilot.isResting(now) ? 10 : 1) * ModelSite.TIMING.election();
    }
    final ModelMember own = member();
    autopilot.memberIs(
        own == null ? MemberStatus.NONE : own.status(autopilot.isFollowing(now)), now);
    autopilot.tick(now);
    if (own != null && serves()) {
      autopilot.leads(own.view(), revision, now).ifPresent(own::make);
    }
    nextTick = now + Math.min(autopilot.pause(now), ModelSite.TIMING.rest());
  }

  @Override
  public void save(InstanceState next) {
    state = next;
  }

  @Override
  public void ask(String to, Report report) {
    site.call(this, to, report);
  }

  @Override
  public Optional<Origin> origin() {
    return Optional.of(new Origin(1000, ""));
  }

  @Override
  public void create(InstanceState member, BootstrapConfig bootstrap) {
    final Autopilot creator = autopilot();
    state = member;
    data = new ModelMember(bootstrap.clusterId(), member.id(), "formed", bootstrap.founders());
    site.after(0, () -> creator.created(member.id(), true));
  }

  @Override
  public void run() {
    runsMember = true;
    stop = "";
    Objects.requireNonNull(data).start(site.now);
  }

  @Override
  public void stop(InstanceState stopped, String reason) {
    runsMember = false;
    stop = stopped.isMember() ? reason : "";
  }

  @Override
  public void saveLineage(long clusterId, Lineage next) {
    lineage = next;
  }

  @Override
  public boolean isDataTemporary() {
    return isTemporary;
  }

  @Override
  public long wallMillis() {
    return ModelSite.EPOCH + site.now + clockAhead;
  }

  @Override
  public void discard(InstanceState next, boolean keepsData) {
    if (data != null) {
      (keepsData ? setAside : deleted).add(data.history);
    }
    state = next;
    data = null;
    runsMember = false;
  }

  @Override
  public void recover(long memberId) {
    final Autopilot survivor = autopilot();
    Objects.requireNonNull(data).recover(url);
    run();
    site.after(0, () -> survivor.recovered(true));
  }

  @Override
  public void recoveryEnded(RecoveryResult result) {
    recoveries.add(result);
  }

  @Override
  public void inform(String line) {
    site.trace(url + ": " + line);
  }

  @Override
  public void warn(String line) {
    warnings.add(line);
    inform(line);
  }
}
