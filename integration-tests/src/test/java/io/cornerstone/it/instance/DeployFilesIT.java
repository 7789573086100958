package io.cornerstone.it.instance;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.it.instance.Pods.Pod;
import io.cornerstone.testkit.host.Ports;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Runs the commands, variables and probes of {@code deploy/} and of the manual as processes. Only
 * two things are replaced: a container's own addresses by a loopback address, and its paths by
 * folders of the test.
 */
class DeployFilesIT {
  private static final Path DEPLOY = Pods.ROOT.resolve("deploy");

  @TempDir private Path directory;
  private Pods pods;

  @BeforeEach
  void buildImage() throws IOException {
    pods = new Pods(directory);
    List<String> words = List.of(instruction("COPY").split(" "));
    Path target = Files.createDirectories(Path.of(inPod(words.getLast(), 0)));
    for (String source : words.subList(0, words.size() - 1)) {
      Path file = Pods.ROOT.resolve(source);
      Files.copy(file, target.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  @AfterEach
  void stop() {
    pods.close();
  }

  @Test
  @Tag("long")
  void theCommandsOfTheManualWork() throws IOException {
    String page = Files.readString(Pods.ROOT.resolve("docs/operations/self-forming-cluster.md"));
    List<List<String>> commands =
        Pattern.compile("(?m)^ETCD_JOIN_SECRET=… cornerstone (.*)")
            .matcher(page.replace("\\\n", ""))
            .results()
            .map(line -> List.of(line.group(1).split(" +")))
            .toList();
    List<Pod> all = new ArrayList<>();
    for (int host = 1; host <= 3; host++) {
      List<String> command = program(commands.get(0), host);
      command.add("--listen-peer-urls=https://" + pods.address(host) + ":2380"); // Its own address.
      all.add(pods.start(host, "peers.example.internal", command, Application.VARIABLES));
    }
    all.forEach(pod -> pods.await("readiness", () -> pod.status(2381, "/readyz") == 200));

    String recovery =
        Files.readString(Pods.ROOT.resolve("docs/operations/recovery.md"))
            .replaceFirst("(?s).*\\ncornerstone (recover [^\\n]*).*", "$1")
            .replace("\"$JOIN\"", "peers.example.internal:2380")
            .replace("\"$CLUSTER_NAME\"", "shop-production");
    Pod recover = pods.run(program(List.of(recovery.split(" +")), 0), Application.VARIABLES);

    assertThat(recover.output()).contains("nothing to recover");
    assertThat(recover.exitCode()).isZero();
  }

  @Test
  @Tag("long")
  void theComposeFileGivesHealthyServices() throws IOException {
    Object compose = documents("compose.yaml").get(0);
    Path secret = Path.of(inPod("/run/secrets/join-secret", 0));
    Files.createDirectories(secret.getParent());
    Files.writeString(secret, Pods.SECRET + "\n");
    Map<Pod, List<String>> checks = new LinkedHashMap<>();
    for (Map.Entry<?, ?> service : ((Map<?, ?>) at(compose, "services")).entrySet()) {
      int host = checks.size() + 1;
      Map<String, String> variables = new LinkedHashMap<>();
      ((Map<?, ?>) at(service.getValue(), "environment"))
          .forEach((name, value) -> variables.put(name.toString(), inPod(value, host)));
      List<?> test = (List<?>) at(service.getValue(), "healthcheck", "test");
      checks.put(
          pods.start(host, service.getKey().toString(), program(List.of(), host), variables),
          test.stream().skip(1).map(word -> inPod(word, host)).toList());
    }

    for (Map.Entry<Pod, List<String>> check : checks.entrySet()) {
      pods.await("the start", () -> check.getKey().output().contains("instance is ready"));
      Pod health = pods.run(check.getValue(), Map.of());
      assertThat(health.exitCode()).as(health.output()).isZero();
    }
    pods.stop(List.copyOf(checks.keySet()));
  }

  @Test
  @Tag("long")
  void theStatefulSetFormsAndRestartsAPod() throws IOException {
    Workload set = new Workload("kubernetes/server.yaml", program(List.of(), 0));
    List<Pod> all = set.deploy();

    set.stop(all.get(2));
    set.awaitProbes(set.start(3));

    Pod recover = pods.run(program(List.of("recover"), 3), set.variables(3));
    assertThat(recover.output()).contains("nothing to recover");
  }

  /** Netty's native libraries cannot be unpacked into {@code /proc}, as on a read-only root. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("long")
  void theStatefulSetWorksOnIpv6(boolean hasNativeLibraries) throws IOException {
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null, "no IPv6");
    int peer = Ports.free();
    int client = Ports.free();
    int probes = Ports.free();
    Map<String, String> variables =
        new Workload("kubernetes/server.yaml", List.of()).variables(Pods.IPV6);
    variables.replaceAll((name, value) ->
        value
            .replace(":2380", ":" + peer)
            .replace(":2379", ":" + client)
            .replace(":2381", ":" + probes));
    variables.put("ETCD_BOOTSTRAP_EXPECT", "1");
    if (!hasNativeLibraries) {
      variables.put("JDK_JAVA_OPTIONS", "-Dio.grpc.netty.shaded.io.netty.native.workdir=/proc");
    }

    Pod pod = pods.start(Pods.IPV6, "cornerstone-peers", program(List.of(), Pods.IPV6), variables);

    pods.await("readiness", () -> pod.status(probes, "/readyz") == 200);
    List<String> ctl = program(List.of("ctl", "member", "list", "--command-timeout=60s"), 0);
    ctl.add("--dial-timeout=60s");
    ctl.add("--endpoints=[::1]:" + client);
    ctl.add("--secret-file=" + Files.writeString(directory.resolve("secret"), Pods.SECRET));
    assertThat(pods.run(ctl, Map.of()).output())
        .contains("https://[::1]:" + peer, "https://[::1]:" + client);
    assertThat(pods.run(program(List.of("recover"), 0), variables).output())
        .contains("nothing to recover");
  }

  /** A pod with both families advertises its IPv4 address, although DNS lists only the other. */
  @Test
  @Tag("long")
  void anInstanceOnAllInterfacesIsFoundAtItsIpv6Address() throws IOException {
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null, "no IPv6");
    int peer = Ports.free();
    Map<String, String> variables =
        Map.of(
            "ETCD_JOIN",
            "peers:" + peer,
            "ETCD_CLUSTER_NAME",
            "test",
            "ETCD_JOIN_SECRET",
            Pods.SECRET,
            "ETCD_BOOTSTRAP_EXPECT",
            "1",
            "ETCD_DATA_DIR",
            directory.resolve("data").toString(),
            "ETCD_LISTEN_PEER_URLS",
            "https://0.0.0.0:" + peer,
            "ETCD_INITIAL_ADVERTISE_PEER_URLS",
            "https://127.0.0.1:" + peer);

    Pod pod = pods.start(Pods.IPV6, "peers", program(List.of(), Pods.IPV6), variables);

    pods.await("readiness", () -> pod.output().contains("instance is ready"));
  }

  @Test
  @Tag("long")
  void theDeploymentNeedsNoRecoveryAfterTwoContainersWereKilled() throws IOException {
    Workload deployment = new Workload("kubernetes/application.yaml", application());
    List<Pod> all = deployment.deploy();

    pods.kill(all.subList(0, 2));
    List.of(deployment.start(1), deployment.start(2)).forEach(deployment::awaitProbes);

    Object recovery =
        ((List<?>) at(documents("kubernetes/recover.yaml").get(0), "spec", "containers")).get(0);
    List<String> arguments =
        ((List<?>) at(recovery, "args")).stream().map(Object::toString).toList();
    Pod recover = pods.run(program(arguments, 0), variables(recovery, 0));
    assertThat(recover.output()).contains("nothing to recover");
  }

  @Test
  @Tag("long")
  void theDeploymentRollsAndLeavesNothingBehind() throws IOException {
    Workload deployment = new Workload("kubernetes/application.yaml", application());
    List<Pod> old = deployment.deploy();
    pods.await("a leader", () -> old.stream().anyMatch(DeployFilesIT::leads));
    List<Pod> fresh = new ArrayList<>();

    for (Pod pod : old) {
      fresh.add(deployment.start(pod.host() + 10));
      deployment.awaitProbes(fresh.getLast());
      deployment.stop(pod);
    }

    pods.await("a new leader", () -> fresh.stream().anyMatch(DeployFilesIT::leads));
    pods.stop(fresh);
    assertThat(pods.temporary()).isEmptyDirectory();
  }

  @Test
  @Tag("long")
  void theApplicationsStatefulSetKeepsItsKeysThroughAScaleToZero() throws IOException {
    Workload set = new Workload("kubernetes/application-statefulset.yaml", application());
    List<Pod> old = set.deploy();
    assertThat(ctl(old.get(0), "put", "color", "blue")).contains("OK");

    pods.stop(old);

    assertThat(ctl(set.deploy().get(0), "get", "color")).contains("blue");
  }

  @Test
  void theApplicationsStatefulSetRunsTheSameContainerOnAClaimedVolume() throws IOException {
    Workload set = new Workload("kubernetes/application-statefulset.yaml", List.of());
    Workload deployment = new Workload("kubernetes/application.yaml", List.of());

    assertThat(set.container).isEqualTo(deployment.container);
    assertThat(at(set.spec, "podManagementPolicy")).isEqualTo("Parallel");
    assertThat((List<?>) at(set.spec, "volumeClaimTemplates"))
        .map(claim -> at(claim, "metadata", "name"))
        .containsExactly("data");
  }

  @Test
  void aRolloutOfAStatefulSetCountsThePodsThatAreDown() throws IOException {
    for (String file : List.of("server.yaml", "application-statefulset.yaml")) {
      Workload set = new Workload("kubernetes/" + file, List.of());
      assertThat(at(set.spec, "updateStrategy", "rollingUpdate", "maxUnavailable"))
          .hasToString("1");
    }
  }

  private String ctl(Pod pod, String... words) throws IOException {
    List<String> ctl = program(List.of("ctl", "--command-timeout=60s", "--dial-timeout=60s"), 0);
    ctl.add("--endpoints=" + pod.address() + ":2380");
    ctl.add("--secret-file=" + Files.writeString(directory.resolve("secret"), Pods.SECRET));
    ctl.addAll(List.of(words));
    return pods.run(ctl, Map.of()).output();
  }

  /** In the middle of a change of the secret, a survivor may present either one. */
  @Test
  void theRecoveryPodHasBothSecretsOfTheApplication() throws IOException {
    Object application = new Workload("kubernetes/application.yaml", List.of()).container;
    Object recovery =
        ((List<?>) at(documents("kubernetes/recover.yaml").get(0), "spec", "containers")).get(0);

    assertThat(secrets(recovery)).hasSize(2).isEqualTo(secrets(application));
  }

  /** A mesh that reads the calls of a port may repeat them, and so apply a write twice. */
  @Test
  void everyServiceDeclaresItsPortsAsTcp() throws IOException {
    List<String> ports = new ArrayList<>();
    for (String file : requireNonNull(DEPLOY.resolve("kubernetes").toFile().list())) {
      for (Object document : documents("kubernetes/" + file)) {
        if (at(document, "kind").equals("Service")) {
          for (Object port : (List<?>) at(document, "spec", "ports")) {
            Object protocol = ((Map<?, ?>) port).get("appProtocol");
            ports.add(at(document, "metadata", "name") + ":" + at(port, "port") + " " + protocol);
          }
        }
      }
    }

    assertThat(ports)
        .containsExactlyInAnyOrder(
            "cornerstone:2379 tcp",
            "cornerstone-peers:2379 tcp",
            "cornerstone-peers:2380 tcp",
            "shop-peers:2380 tcp",
            "shop-peers:2380 tcp");
  }

  private static List<Object> secrets(Object container) {
    return ((List<?>) at(container, "env"))
        .stream()
            .filter(variable -> variable.toString().contains("secretKeyRef"))
            .map(variable -> at(variable, "valueFrom"))
            .toList();
  }

  private static boolean leads(Pod pod) {
    return pod.output().contains("leading with token");
  }

  private List<String> application() {
    String classPath = System.getProperty("java.class.path");
    Path source =
        Pods.ROOT.resolve("examples/src/main/java/io/cornerstone/examples/DeployedApp.java");
    String classes = directory.resolve("classes").toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-cp",
                    classPath,
                    "-d",
                    classes,
                    source.toString()))
        .isZero();
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-cp",
        classes + File.pathSeparator + classPath,
        "io.cornerstone.examples.DeployedApp");
  }

  /** The pods of the last document in a manifest, behind the service of its first. */
  private final class Workload {
    private final Object service;
    private final Object spec;
    private final Object container;
    private final List<String> command;

    Workload(String file, List<String> command) throws IOException {
      List<Object> documents = documents(file);
      this.service = documents.get(0);
      this.spec = at(documents.getLast(), "spec");
      this.container = ((List<?>) at(spec, "template", "spec", "containers")).get(0);
      this.command = command;
      assertThat(at(service, "spec", "publishNotReadyAddresses")).isEqualTo(true);
      assertThat(at(service, "spec", "selector"))
          .isEqualTo(at(spec, "template", "metadata", "labels"));
    }

    List<Pod> deploy() throws IOException {
      List<Pod> all = new ArrayList<>();
      for (int host = 1; host <= (Integer) at(spec, "replicas"); host++) {
        all.add(start(host));
      }
      all.forEach(this::awaitProbes);
      return all;
    }

    /** All loopback addresses are local, so a pod gets its own only if the others are taken. */
    Pod start(int host) throws IOException {
      Pod pod =
          pods.start(host, at(service, "metadata", "name").toString(), command, variables(host));
      pods.await("the peer port", () -> isListening(pod.address(), 2380));
      return pod;
    }

    Map<String, String> variables(int host) {
      return DeployFilesIT.this.variables(container, host);
    }

    void awaitProbes(Pod pod) {
      for (String probe : List.of("livenessProbe", "readinessProbe")) {
        Object get = at(container, probe, "httpGet");
        pods.await(
            probe, () -> pod.status((Integer) at(get, "port"), at(get, "path").toString()) == 200);
      }
    }

    void stop(Pod pod) throws IOException {
      long start = System.nanoTime();
      pods.stop(List.of(pod));
      assertThat((System.nanoTime() - start) / 1_000_000_000)
          .isLessThan((Integer) at(spec, "template", "spec", "terminationGracePeriodSeconds"));
    }
  }

  private static boolean isListening(String address, int port) {
    try (Socket socket = new Socket(address, port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private Map<String, String> variables(Object container, int host) {
    Map<String, String> variables = new LinkedHashMap<>();
    for (Object variable : (List<?>) at(container, "env")) {
      if (variable.toString().contains("optional=true")) {
        continue;
      }
      String value = value((Map<?, ?>) variable, host);
      for (Map.Entry<String, String> earlier : variables.entrySet()) {
        value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
      }
      variables.put(at(variable, "name").toString(), value);
    }
    return variables;
  }

  private String value(Map<?, ?> variable, int host) {
    if (variable.containsKey("value")) {
      return inPod(at(variable, "value"), host);
    }
    if (((Map<?, ?>) at(variable, "valueFrom")).containsKey("secretKeyRef")) {
      return Pods.SECRET;
    }
    return requireNonNull(
        Map.of(
                "metadata.namespace",
                "default",
                "spec.nodeName",
                "node" + host,
                "metadata.labels['topology.kubernetes.io/zone']",
                "")
            .get(at(variable, "valueFrom", "fieldRef", "fieldPath").toString()));
  }

  /** Returns the entry point of the image with these arguments. */
  private List<String> program(List<String> arguments, int host) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(inPod(instruction("ENTRYPOINT").replaceAll("[\\[\\]\"]", ""), host));
    arguments.forEach(word -> command.add(inPod(word, host)));
    return command;
  }

  private String inPod(Object value, int host) {
    String text = value.toString();
    if (text.startsWith("/")) {
      return directory.resolve(text.startsWith("/var/") ? "pod" + host : "image") + text;
    }
    return host == Pods.IPV6
        ? text
        : text.replaceAll("0\\.0\\.0\\.0|127\\.0\\.0\\.1", pods.address(host));
  }

  private static String instruction(String name) throws IOException {
    Matcher line =
        Pattern.compile("(?m)^" + name + " (.*)")
            .matcher(Files.readString(DEPLOY.resolve("Dockerfile")));
    assertThat(line.find()).as(name).isTrue();
    return line.group(1);
  }

  private static List<Object> documents(String file) throws IOException {
    List<Object> all = new ArrayList<>();
    new Load(LoadSettings.builder().build())
        .loadAllFromString(Files.readString(DEPLOY.resolve(file)))
        .forEach(all::add);
    return all;
  }

  private static Object at(Object node, String... path) {
    Object found = node;
    for (String key : path) {
      found = requireNonNull(((Map<?, ?>) found).get(key), key);
    }
    return found;
  }
}
