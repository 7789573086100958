package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.ModelSite.Link;
import io.cornerstone.server.autopilot.discovery.Seeds;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** The steps of tests that form clusters on a {@link ModelSite}, and let them meet. */
abstract class ModelClusters {
  final ModelSite site = new ModelSite();

  /** Starts three instances, whose name shows only them. Their URLs begin with the letter. */
  List<ModelHost> start(String letter, String clusterName) {
    final List<String> urls = List.of(letter + 1, letter + 2, letter + 3);
    final List<ModelHost> hosts =
        urls.stream().map(url -> site.add(url, new Seeds(urls, false))).toList();
    hosts.forEach(host -> host.clusterName = clusterName);
    hosts.forEach(ModelHost::start);
    return hosts;
  }

  /** Forms a cluster, and lets it serve for a while. */
  List<ModelHost> form(String letter) {
    final List<ModelHost> hosts = start(letter, "shop");
    site.pass(15);
    assertThat(hosts).as(site.trace()).allMatch(ModelHost::isReady);
    return hosts;
  }

  /** From now on, the name shows these instances to the first ones. */
  static void show(List<ModelHost> askers, List<ModelHost> shown) {
    final List<String> urls =
        Stream.concat(askers.stream(), shown.stream()).map(host -> host.url).distinct().toList();
    askers.forEach(host -> host.seeds = new Seeds(urls, false));
  }

  void showAll() {
    show(site.hosts(), List.of());
  }

  void cut(BiPredicate<String, String> isCut) {
    site.links = (from, to) -> isCut.test(from, to) ? Link.TIMES_OUT : Link.WORKS;
  }

  static ModelHost leader(List<ModelHost> hosts) {
    return hosts.stream().filter(ModelHost::serves).findFirst().orElseThrow();
  }

  static List<ModelHost> followers(List<ModelHost> hosts) {
    return hosts.stream().filter(host -> !host.serves()).toList();
  }

  void assertGoesOn(List<ModelHost> winner, List<ModelHost> loser) {
    assertThat(site.serving()).as(site.trace()).singleElement().isIn(winner);
    assertThat(winner).as(site.trace()).allMatch(ModelHost::isReady);
    assertThat(loser)
        .as(site.trace())
        .noneMatch(ModelHost::isReady)
        .allMatch(host -> !host.stop.isEmpty() && host.data != null && !host.runsMember);
  }
}
