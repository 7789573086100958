package io.cornerstone.it.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.it.proxy.Proxies;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs all scripts against Cornerstone and, if one is installed, a real etcd. {@code
 * -Drewrite=ETCD} records the responses of that target; commit only differences that can be
 * explained.
 */
class ServerConformanceIT {
  /** Prefix of the scripts that need a new server. */
  private static final String FRESH = "fresh";

  /** etcd before 3.6 stops at one of its requests, and checks fewer of the others. */
  private static final String NEW = "fresh-access.txt";

  private static final Set<String> SHORT_SHARE = Set.of("watch.txt", "services.txt", NEW);

  private static final List<Target.Running> STARTED = new ArrayList<>();

  @TestFactory
  Stream<DynamicNode> cornerstone() {
    Assumptions.assumeFalse("ETCD".equals(System.getProperty("rewrite")), "recording etcd");
    return scripts(Target.CORNERSTONE, name -> true);
  }

  @TestFactory
  Stream<DynamicNode> etcd() {
    Assumptions.assumeTrue(Judge.find().isPresent(), Judge.MISSING);
    // A normal build has only a share of them confirmed by the older version.
    boolean isAll = !isOlder(Target.ETCD) || Boolean.getBoolean("cornerstone.long");
    return scripts(Target.ETCD, name -> isAll || SHORT_SHARE.contains(name));
  }

  @TestFactory
  Stream<DynamicNode> throughTheProxy() {
    return scripts(
        Target.PROXY, name -> Boolean.getBoolean(Proxies.ALL) || SHORT_SHARE.contains(name));
  }

  /**
   * A namespace does not translate permissions, and has no open end, of which txn.txt tests a
   * quirk.
   */
  @TestFactory
  Stream<DynamicNode> inANamespaceOfTheProxy() {
    return scripts(
        Target.NAMESPACE,
        name ->
            Boolean.getBoolean(Proxies.ALL)
                ? !Set.of(NEW, "txn.txt").contains(name)
                : name.equals("nested.txt"));
  }

  @TestFactory
  @EnabledIfSystemProperty(named = Proxies.ALL, matches = "true")
  Stream<DynamicNode> etcdThroughTheProxy() {
    Assumptions.assumeTrue(
        Judge.find().filter(judge -> judge.minor() == 6).isPresent(), "needs etcd 3.6");
    return scripts(Target.PROXIED_ETCD, name -> true);
  }

  @AfterAll
  static void stop() {
    STARTED.forEach(Target.Running::close);
    STARTED.clear();
  }

  private static Stream<DynamicNode> scripts(Target target, Predicate<String> isWanted) {
    Target.Running shared = start(target);
    return Script.all().stream()
        .filter(script -> isWanted.test(script.name()))
        .filter(script -> script.name().contains(System.getProperty("script", "")))
        .filter(script -> !script.name().equals(NEW) || !isOlder(target))
        .map(script ->
            DynamicContainer.dynamicContainer(
                script.name(),
                cases(target, script.name().startsWith(FRESH) ? start(target) : shared, script)));
  }

  private static boolean isOlder(Target target) {
    return target == Target.ETCD && Judge.find().orElseThrow().isOlder();
  }

  private static Target.Running start(Target target) {
    Target.Running running = target.start();
    STARTED.add(running);
    return running;
  }

  private static Stream<DynamicNode> cases(Target target, Target.Running running, Script script) {
    boolean fresh = script.name().startsWith(FRESH);
    ScriptRun run = new ScriptRun(running, fresh ? 0 : running.wipe());
    List<List<String>> answers = new ArrayList<>();
    Stream<DynamicNode> tests =
        script.cases().stream()
            .map(test ->
                DynamicTest.dynamicTest(test.title(), () -> check(target, run, test, answers)));
    return tests.onClose(() -> {
      run.close();
      if (target.name().equals(System.getProperty("rewrite"))) {
        script.rewrite(target, answers);
      }
    });
  }

  private static void check(
      Target target, ScriptRun run, Script.Case test, List<List<String>> answers)
      throws InterruptedException {
    List<String> answer = List.of("no response was recorded");
    try {
      answer = run.run(test.commands());
    } finally {
      answers.add(answer);
    }
    if (target == Target.PROXIED_ETCD) {
      // The proxy itself refuses oversized messages, with the text of our server.
      assertThat(answer).isIn(test.expected(), test.etcd());
    } else if (!target.name().equals(System.getProperty("rewrite"))) {
      assertThat(answer).isEqualTo(test.expected(target.server(), answer));
    }
  }
}
