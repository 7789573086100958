package io.cornerstone.protocol.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LibraryCheckTest {
  private static final String IN_REPOSITORY = "jar:file:/repository/%s.jar!/A.class";

  private final Map<String, String> classes = new HashMap<>();
  private final LibraryCheck check =
      new LibraryCheck(name -> Optional.ofNullable(classes.get(name)));

  @BeforeEach
  void addGoodJars() {
    grpc(IN_REPOSITORY, "1.83.1", "1.83.1", "1.83.1");
    protobuf("protobuf-java-3.25.9", "Message", "GeneratedMessageV3", "MapFieldReflectionAccessor");
  }

  @Test
  void acceptsTheLibrariesOfThisBuild() {
    assertThat(LibraryCheck.problem()).isEmpty();
    LibraryCheck.requireServiceFiles();
  }

  @Test
  void acceptsDifferentPatchLevels() {
    grpc(IN_REPOSITORY, "1.83.0", "1.83.1", "1.83.2-SNAPSHOT");
    assertThat(check.findProblem()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        IN_REPOSITORY,
        "jar:nested:/app-2.0.jar/!BOOT-INF/lib/%s.jar!/A.class",
        "jar:file:/app-2.0.jar!/BOOT-INF/lib/%s.jar!/A.class",
        "jar:file:///lib/io.grpc.%s.jar!/A.class"
      })
  void namesMixedGrpcJars(String location) {
    grpc(location, "1.83.1", "1.60.0", "1.83.1");
    assertThat(check.findProblem().orElseThrow())
        .contains("grpc-api 1.83.1, grpc-core 1.60.0, grpc-netty-shaded 1.83.1", "grpc-bom")
        .hasLineCount(1);
  }

  @Test
  void namesAnOldGrpc() {
    grpc(IN_REPOSITORY, "1.50.2", "1.50.2", "1.50.2");
    assertThat(check.findProblem().orElseThrow()).contains("1.63 or newer", "grpc-core 1.50.2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jar:file:/app-1.2.jar!/A.class",
        "jar:file:/grpc-core-1.2/app.jar!/A.class",
        "jar:file:/grpc-api-server-1.2.jar!/A.class",
        "jar:file:/lib/grpc-core.jar!/A.class",
        "file:/classes/A.class"
      })
  void acceptsJarsWithOtherNames(String location) {
    classes.replaceAll((name, url) -> location);
    assertThat(check.findProblem()).isEmpty();
  }

  @Test
  void acceptsAClassLoaderWithoutClassFiles() {
    classes.clear();
    assertThat(check.findProblem()).isEmpty();
    assertThat(check.findWarning()).isEmpty();
  }

  @Test
  void namesAProtobufThatLacksClassesOfTheGeneratedMessages() {
    protobuf("protobuf-java-3.21.12", "Message", "GeneratedMessageV3");
    assertThat(check.findProblem().orElseThrow()).contains("protobuf-java 3.21.12", "protobuf-bom");
    protobuf("protobuf-java-4.26.1", "Message", "MapFieldReflectionAccessor");
    assertThat(check.findProblem().orElseThrow()).contains("protobuf-java 4.26.1");
    protobuf("protobuf-java-5.34.0", "Message", "MapFieldReflectionAccessor");
    assertThat(check.findProblem().orElseThrow()).contains("4.x from 4.28").doesNotContain("newer");
    protobuf("merged", "Message", "GeneratedMessageV3");
    assertThat(check.findProblem().orElseThrow()).contains("found another version");
  }

  @Test
  void warnsOfTheOldTransportOfAnotherLibrary() {
    grpc(IN_REPOSITORY, "1.86.0", "1.86.0", "1.86.0");
    classes.put("io.grpc.netty.NettyChannelBuilder", IN_REPOSITORY.formatted("grpc-netty-1.82.0"));
    assertThat(check.findWarning()).isEmpty();
    classes.put("io.grpc.netty.NettyChannelBuilder", IN_REPOSITORY.formatted("grpc-netty-1.81.0"));
    assertThat(check.findWarning()).isPresent();
    classes.put("io.grpc.netty.NettyChannelBuilder", IN_REPOSITORY.formatted("grpc-netty-1.60.0"));
    assertThat(check.findProblem()).isEmpty();
    assertThat(check.findWarning().orElseThrow())
        .contains("grpc-netty 1.60.0 beside grpc-core 1.86.0", "grpc-bom:1.63.0");
  }

  @Test
  void offersTheStandaloneKitFirstToUsersOfTheKit() {
    grpc(IN_REPOSITORY, "1.86.0", "1.86.0", "1.47.0");
    classes.put("io.grpc.netty.NettyChannelBuilder", IN_REPOSITORY.formatted("grpc-netty-1.47.0"));
    assertThat(check.findProblem().orElseThrow()).doesNotContain("standalone");

    classes.put("io.cornerstone.testkit.cluster.TestCluster", IN_REPOSITORY.formatted("kit"));

    assertThat(List.of(check.findProblem().orElseThrow(), check.findWarning().orElseThrow()))
        .allSatisfy(text ->
            assertThat(text).containsSubsequence("cornerstone-testkit-standalone", "grpc-bom"));
  }

  private void grpc(String location, String api, String core, String transport) {
    classes.put("io.grpc.Channel", location.formatted("grpc-api-" + api));
    classes.put("io.grpc.internal.GrpcUtil", location.formatted("grpc-core-" + core));
    classes.put(
        "io.grpc.netty.shaded.io.grpc.netty.Utils",
        location.formatted("grpc-netty-shaded-" + transport));
  }

  private void protobuf(String jar, String... names) {
    classes.keySet().removeIf(name -> name.startsWith("com.google.protobuf."));
    for (String name : names) {
      classes.put("com.google.protobuf." + name, IN_REPOSITORY.formatted(jar));
    }
  }
}
