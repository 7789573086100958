package io.cornerstone.server.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A bug that is deliberately inserted into the server, to verify that the tests detect it.
 *
 * @param tests the tests of the build that must detect it, in the order in which they run
 */
record Mutation(String name, List<Tests> tests, List<Edit> edits) {
  private static final Path SOURCES = Path.of("src/main/java/io/cornerstone/server");

  /** Tests that every build runs. */
  enum Tests {
    /** {@link ClusterSimulationTest} with the seeds of a build: complete members. */
    CLUSTER("cluster", ""),
    /** A random simulation of Raft cores, with the seeds of a build. */
    WALK("walk", "io.cornerstone.server.raft.RaftSimulationTest"),
    /** Changes of users and permissions during faults. */
    ACCESS("access", "io.cornerstone.server.sim.AccessFaultTest"),
    /** Scripted changes of users while a member is away. */
    ABSENT_MEMBER("absent member", "io.cornerstone.server.sim.AccessSimulationTest"),
    /** Scripted reads at the only voter, in moments too short for random clients. */
    SOLE_VOTER("sole voter", "io.cornerstone.server.sim.SoleVoterReadTest"),
    /** Clusters that form and heal themselves, with the seeds of a build. */
    SELF_FORMING("self-forming", "io.cornerstone.server.sim.SelfFormingSimulationTest"),
    /** Such clusters under an orchestrator, with the seeds of a build. */
    ORCHESTRATED("orchestrator", "io.cornerstone.server.sim.OrchestratorSimulationTest"),
    /** Scripted recoveries from a lost majority, in states that random runs rarely reach. */
    RECOVERY("recovery", "io.cornerstone.server.autopilot.RecoveryTest"),
    /** Scripted decisions of the leader of a self-forming cluster. */
    PLANNER("planner", "io.cornerstone.server.autopilot.MembershipPlannerTest"),
    /** Scripted meetings of instances with and without a cluster. */
    BINDING("binding", "io.cornerstone.server.autopilot.BindingTest"),
    /** Scripted starts of copied data directories. */
    COPIES("copies", "io.cornerstone.server.autopilot.CopiedDirectoryTest"),
    /** Scripted stops of a member. */
    STOPS("stops", "io.cornerstone.server.sim.StoppingMemberTest"),
    /** The recorded Raft scripts. */
    SCRIPTS("script", "io.cornerstone.server.raft.RaftScriptTest");

    private final String title;
    private final String className;

    Tests(String title, String className) {
      this.title = title;
      this.className = className;
    }

    String title() {
      return title;
    }

    String className() {
      return className;
    }
  }

  Mutation {
    tests = List.copyOf(tests);
    edits = List.copyOf(edits);
  }

  /** Creates a mutation that the cluster simulation must detect. */
  Mutation(String name, List<Edit> edits) {
    this(name, List.of(Tests.CLUSTER), edits);
  }

  /**
   * Replaces one piece of source code.
   *
   * @param file relative to the server's package
   * @param original must occur in the file exactly once
   */
  record Edit(String file, String original, String replacement) {}

  static Mutation of(String name, String file, String original, String replacement) {
    return new Mutation(name, List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation of access control. */
  static Mutation ofAccess(String name, String file, String original, String replacement) {
    return new Mutation(
        name, List.of(Tests.ACCESS), List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation of the decisions of a self-forming cluster. */
  static Mutation ofAutopilot(String name, String file, String original, String replacement) {
    return new Mutation(
        "autopilot: " + name,
        List.of(Tests.SELF_FORMING),
        List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation that shows only when an orchestrator runs the cluster. */
  static Mutation ofOrchestrated(String name, String file, String original, String replacement) {
    return new Mutation(
        "autopilot, orchestrated: " + name,
        List.of(Tests.ORCHESTRATED),
        List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation of a self-forming cluster that a scripted test must detect. */
  static Mutation ofScripted(
      String name, Tests tests, String file, String original, String replacement) {
    return new Mutation(
        "autopilot, scripted: " + name,
        List.of(tests),
        List.of(new Edit(file, original, replacement)));
  }

  /** Creates a mutation of the Raft core, for which the faster tests of the core run first. */
  static Mutation ofRaft(String name, String file, String original, String replacement) {
    return new Mutation(
        name,
        List.of(Tests.WALK, Tests.SCRIPTS, Tests.CLUSTER),
        List.of(new Edit(file, original, replacement)));
  }

  /**
   * Compiles the mutated classes.
   *
   * @throws IllegalStateException if the mutation no longer matches the source
   */
  void compileInto(Path directory, String classPath) throws IOException {
    final List<Path> changed = new ArrayList<>();
    for (Map.Entry<String, String> source : changedSources().entrySet()) {
      final Path path = directory.resolve("source").resolve(source.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, source.getValue());
      changed.add(path);
    }
    final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      final boolean isCompiled =
          changed.isEmpty()
              || compiler
                  .getTask(
                      null,
                      files,
                      null,
                      List.of(
                          "-d", directory.toString(), "-cp", classPath, "-proc:none", "-nowarn"),
                      null,
                      files.getJavaFileObjectsFromPaths(changed))
                  .call();
      if (!isCompiled) {
        throw new IllegalStateException("mutation '" + name + "' does not compile");
      }
    }
  }

  /**
   * Returns the mutated files with their new content.
   *
   * @throws IllegalStateException if an original does not occur exactly once in its file
   */
  Map<String, String> changedSources() throws IOException {
    final Map<String, String> sources = new TreeMap<>();
    for (Edit edit : edits) {
      final String known = sources.get(edit.file());
      final String text = known == null ? Files.readString(SOURCES.resolve(edit.file())) : known;
      final int at = text.indexOf(edit.original());
      if (at < 0 || text.indexOf(edit.original(), at + 1) >= 0) {
        throw new IllegalStateException(
            "mutation '"
                + name
                + "': its original is not exactly once in "
                + edit.file()
                + ": "
                + edit.original());
      }
      sources.put(edit.file(), text.replace(edit.original(), edit.replacement()));
    }
    return sources;
  }
}
