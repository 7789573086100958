package io.cornerstone.benchmarks.server;

import io.cornerstone.benchmarks.ClosedLoop;
import io.cornerstone.benchmarks.ClosedLoop.Step;
import io.cornerstone.benchmarks.Median;
import io.cornerstone.testkit.cluster.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Compares our server with a real etcd and prints the tables of {@code
 * docs/reference/benchmarks.md}. Both run as processes with their default settings, on the same
 * disk, and take turns, so that other load on the machine affects both.
 */
public final class ServerComparison {
  private static final String OURS = "Cornerstone";
  private static final String ETCD = "etcd";

  /** Time for a JVM to compile the paths of puts and gets, on a core that it shares. */
  private static final Duration COMPILATION = Duration.ofSeconds(15);

  private final Plan plan;
  private final Tables tables;
  private final ServerBinary ours;
  private final ServerBinary etcd;

  /** A measurement that starts and stops its own server. */
  private interface Trial {
    Map<String, Double> run(ServerBinary binary) throws IOException, InterruptedException;
  }

  private ServerComparison(Plan plan, Tables tables) {
    this.plan = plan;
    this.tables = tables;
    this.ours =
        new ServerBinary(OURS, List.of(Path.of("bin/cornerstone").toAbsolutePath().toString()));
    this.etcd = new ServerBinary(ETCD, List.of(plan.etcd().toString()));
  }

  /** Runs the comparison; exits with code 2 if an argument is invalid. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Plan plan;
    try {
      plan = Plan.parse(arguments);
      if (plan.parts().contains(Plan.Part.RELEASE) && !Files.isRegularFile(plan.release())) {
        throw new IllegalArgumentException("--release must name the launcher of a release");
      }
      if (!plan.parts().equals(Set.of(Plan.Part.RELEASE)) && !Files.isExecutable(plan.etcd())) {
        throw new IllegalArgumentException("there is no etcd at " + plan.etcd());
      }
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.println(Plan.USAGE);
      System.exit(2);
      return;
    }
    new ServerComparison(plan, new Tables(System.out)).run();
  }

  private void run() throws IOException, InterruptedException {
    for (Plan.Part part : plan.parts()) {
      switch (part) {
        case LOAD -> oneMember();
        case CLUSTER -> threeMembers();
        case SECURITY -> security();
        case CLIENT -> client();
        case START -> {
          compare("start", LifeCycle::start, plan.rounds());
          compare("warm-up, 100 puts outstanding", LifeCycle::warmUp, 1);
        }
        case MEMORY ->
            compare(
                "live memory, bytes each",
                binary -> Footprint.measure(binary, binary.equals(ours)),
                1);
        case LARGE -> compare("1,000,000 keys", LifeCycle::largeStore, 1);
        case LATENCY -> latency();
        case RELEASE -> release();
      }
    }
  }

  private void oneMember() throws IOException, InterruptedException {
    try (Subject our = Subject.start(ours, 1);
        Subject their = Subject.start(etcd, 1)) {
      prepare(our, their);
      tables.beginRates("one member", OURS, ETCD);
      compare(our, their, Load.all());
      tables.beginValues("after these loads", OURS, ETCD);
      tables.values("resident memory, MB", our.residentMegabytes(), their.residentMegabytes());
      tables.values("revisions", revision(our), revision(their));
    }
  }

  /** The first seconds come last, when the load generator is compiled. */
  private void latency() throws IOException, InterruptedException {
    try (Subject our = Subject.start(ours, 1);
        Subject their = Subject.start(etcd, 1)) {
      prepare(our, their);
      tables.beginRates("one member", OURS, ETCD);
      compare(our, their, List.of(Load.put(100), Load.get(100)));
      compare(our, their, List.of(Load.put(1), Load.keepAlive(1), Load.lock(1)));
      for (Load load : plan.select(List.of(Load.fanOut()))) {
        List<Rate> rates = Rate.inTurn(List.of(our, their), load, plan);
        tables.rates(load.name(), rates.get(0), rates.get(1));
        tables.beginValues("server CPU, us", OURS, ETCD);
        tables.values(load.name(), rates.get(0).serverMicros(), rates.get(1).serverMicros());
      }
    }
    compare("a new process, 100 puts outstanding", LifeCycle::firstSeconds, plan.rounds());
  }

  private void threeMembers() throws InterruptedException {
    try (Subject our = Subject.start(ours, 3);
        Subject their = Subject.start(etcd, 3)) {
      prepare(our, their);
      tables.beginRates("three members", OURS, ETCD);
      compare(
          our,
          their,
          List.of(Load.put(1000), Load.put(100), Load.put(1), Load.get(1000), Load.get(100)));
    }
  }

  private void release() throws InterruptedException {
    ServerBinary release = new ServerBinary("release", List.of(plan.release().toString()));
    try (Subject our = Subject.start(ours, 1);
        Subject earlier = Subject.start(release, 1)) {
      warmUp(our);
      warmUp(earlier);
      tables.beginRates("one member", OURS, release.label());
      compare(our, earlier, List.of(Load.put(1000), Load.put(100), Load.get(1000), Load.get(100)));
    }
  }

  private void security() throws InterruptedException {
    try (Subject our = Subject.start(ours, 1);
        Subject their = Subject.start(etcd, 1)) {
      prepare(our, their);
      try (Subject ourTls = Subject.start(ours.withTls(), 1);
          Subject theirTls = Subject.start(etcd.withTls(), 1)) {
        prepare(ourTls, theirTls);
        cost("TLS", List.of(ourTls, theirTls, our, their));
        tlsProviders(ourTls);
      }
      try (Subject ourUsers = Subject.start(ours, 1);
          Subject theirUsers = Subject.start(etcd, 1)) {
        ourUsers.enableAccessControl();
        theirUsers.enableAccessControl();
        prepare(ourUsers, theirUsers);
        cost("access control", List.of(ourUsers, theirUsers, our, their));
      }
    }
  }

  private void tlsProviders(Subject boringSsl) throws InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("env", "CORNERSTONE_JAVA_OPTS=-Dcornerstone.tls.jdk=true"));
    command.addAll(ours.command());
    try (Subject jdk = Subject.start(new ServerBinary(OURS, command).withTls(), 1)) {
      warmUp(jdk);
      tables.beginRates("our TLS providers", "BoringSSL", "JDK");
      compare(boringSsl, jdk, List.of(Load.put(100), Load.get(100)));
    }
  }

  /**
   * @param subjects ours and etcd with the feature, then both without it
   */
  private void cost(String feature, List<Subject> subjects) throws InterruptedException {
    tables.beginValues("with " + feature, OURS, ETCD);
    for (Load load : plan.select(List.of(Load.put(100), Load.get(100)))) {
      List<Double> rates = Rate.inTurn(subjects, load, plan).stream().map(Rate::perSecond).toList();
      tables.values(load.name() + ", per second", rates.get(0), rates.get(1));
      tables.values(
          "share of the rate without " + feature,
          rates.get(0) / rates.get(2),
          rates.get(1) / rates.get(3));
    }
  }

  private void client() throws InterruptedException {
    try (Subject our = Subject.start(ours, 1);
        Subject echo = Subject.start(EchoServer.binary(), 1)) {
      warmUp(our);
      ClosedLoop.measure(Load.get(100).prepare().apply(echo), COMPILATION);
      tables.beginRates("beside gRPC without any work", OURS, "echo");
      compare(our, echo, List.of(Load.get(1000), Load.get(100)));
      SingleCalls.compare(our, tables);
    }
  }

  /** etcd gets no long warm-up: it is compiled already, and more history would slow it down. */
  private static void prepare(Subject our, Subject their) throws InterruptedException {
    warmUp(our);
    Load.fill(their, Load.KEYS);
  }

  private static void warmUp(Subject our) throws InterruptedException {
    Load.fill(our, Load.KEYS);
    List<Step> steps = new ArrayList<>(Load.put(50).prepare().apply(our));
    steps.addAll(Load.get(50).prepare().apply(our));
    ClosedLoop.measure(steps, COMPILATION.multipliedBy(our.cluster().members().size()));
  }

  private void compare(Subject first, Subject second, List<Load> loads)
      throws InterruptedException {
    for (Load load : plan.select(loads)) {
      List<Rate> rates = Rate.inTurn(List.of(first, second), load, plan);
      tables.rates(load.name(), rates.get(0), rates.get(1));
    }
  }

  private void compare(String title, Trial trial, int rounds)
      throws IOException, InterruptedException {
    List<Map<String, Double>> our = new ArrayList<>();
    List<Map<String, Double>> their = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      their.add(trial.run(etcd));
      our.add(trial.run(ours));
    }
    tables.beginValues(title, OURS, ETCD);
    our.get(0)
        .keySet()
        .forEach(name -> tables.values(name, median(our, name), median(their, name)));
  }

  private static double median(List<Map<String, Double>> rounds, String name) {
    return Median.of(
        rounds.stream().map(round -> Objects.requireNonNull(round.get(name))).toList());
  }

  private static double revision(Subject subject) {
    return subject.client(0).kv().get(Load.key(0)).join().header().revision();
  }
}
