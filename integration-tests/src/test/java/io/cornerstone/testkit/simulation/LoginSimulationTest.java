package io.cornerstone.testkit.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.EtcdException;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.testkit.simulation.RoutedClient.Route;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which passwords a client sends, and how often. Each login costs the member a hash. */
class LoginSimulationTest {
  private static final Duration SECOND_ON_ANY_CLOCK =
      Duration.ofNanos((long) Math.ceil(1e9 / (1 - SimClock.DRIFT_MAX)));

  @TempDir private Path directory;

  @Test
  void aLockIsHeldThroughTheChangeOfAPassword() {
    Simulation.run(
        1,
        world -> {
          Client root = accessControl(world, 1);
          RoutedClient app = withFile(world);
          Hold hold = world.await(Coordinator.of(app.client).lock("a").async().acquire());
          write("second\r\n");
          assertThat(loginsAfterChange(world, root, app, "first"))
              .containsExactly("second", "first");
          assertThat(loginsAfterChange(world, root, app, "second")).containsExactly("second");
          write("mistyped");
          assertThat(loginsAfterChange(world, root, app, "second"))
              .containsExactly("mistyped", "second");
          world.advance(Duration.ofSeconds(30));
          assertThat(hold.isHeld()).isTrue();
        });
  }

  @Test
  void aFileThatCannotBeReadLeavesTheLastPassword() {
    Simulation.run(
        1,
        world -> {
          Client root = accessControl(world, 1);
          RoutedClient app = withFile(world);
          write("second");
          assertThat(loginsAfterChange(world, root, app, "first"))
              .containsExactly("second", "first");
          write("");
          assertThat(loginsAfterChange(world, root, app, "second")).containsExactly("second");
          Files.delete(directory.resolve("password"));
          assertThat(loginsAfterChange(world, root, app, "second")).containsExactly("second");
          write("third");
          assertThat(loginsAfterChange(world, root, app, "third")).containsExactly("third");
        });
  }

  @Test
  void thePasswordMayChangeBetweenTwoAttemptsOfALogin() {
    Simulation.run(
        1,
        world -> {
          Client root = accessControl(world, 1);
          RoutedClient app = withFile(world);
          write("second");
          app.delay = Duration.ofMillis(500);
          var read = app.client.kv().get("any");
          world.await("the second attempt", () -> passwords(app).size() == 2);
          world.await(root.auth().userChangePassword("app", "second"));
          world.await(read);
          assertThat(passwords(app)).containsExactly("second", "first", "second");
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 500})
  void callsShareTheRefusalOfAWrongPasswordForASecond(int calls) {
    Simulation.run(
        1,
        world -> {
          Client root = accessControl(world, 1);
          RoutedClient app = connect(world, as("app", "second"));
          Coordinator coordinator = Coordinator.of(app.client);
          var _ = app.client.watch().key("any").listen(event -> {});
          for (int i = 0; i < calls; i++) {
            var read = app.client.kv().get("any");
            world.advance(Duration.ofSeconds(5).dividedBy(calls));
            assertThatThrownBy(() -> world.await(read))
                .hasMessageContaining("authentication failed");
          }
          assertThat(passwords(app)).hasSizeBetween(5, 7);

          world.await(root.auth().userChangePassword("app", "second"));
          world.advance(SECOND_ON_ANY_CLOCK);
          world.await(app.client.kv().get("any"));
          world.await(coordinator.lock("a").async().acquire());
        });
  }

  static Stream<Arguments> mistypedPasswords() {
    return Stream.of(
        Arguments.of("\"first\"", "is in quotes"),
        Arguments.of("'first' ", "is in quotes"),
        Arguments.of("“first”", "is in quotes"),
        Arguments.of("first ", "ends with a space"),
        Arguments.of("first\n", "or a line break"),
        Arguments.of("\"first one", ""));
  }

  @ParameterizedTest
  @MethodSource("mistypedPasswords")
  void aRefusalNamesATypingErrorButNotThePassword(String password, String hint) {
    Simulation.run(
        1,
        world -> {
          Client root = accessControl(world, 1);
          RoutedClient app = connect(world, as("app", password));
          Throwable thrown = catchThrowable(() -> world.await(app.client.kv().get("any")));
          EtcdException refusal = (EtcdException) requireNonNull(thrown.getCause());
          String message = String.valueOf(refusal.getMessage());
          assertThat(refusal.error()).contains(EtcdError.AUTH_FAILED);
          assertThat(message).contains(hint).doesNotContain("first");
          assertThat(message.contains("; the password")).isEqualTo(!hint.isEmpty());

          world.advance(SECOND_ON_ANY_CLOCK);
          assertThat(loginsAfterChange(world, root, app, password)).containsExactly(password);
        });
  }

  @Test
  void aClientWithALoginLeavesAMemberThatIsCutOff() {
    Simulation.run(
        1,
        world -> {
          accessControl(world, 3);
          SimulatedMember victim =
              world.members().stream().filter(one -> !one.isLeader()).findFirst().orElseThrow();
          RoutedClient app = new RoutedClient(world, Route.ROUND_ROBIN, victim, as("app", "first"));
          Hold hold = world.await(Coordinator.of(app.client).lock("a").async().acquire());
          RoutedClient.cutOff(world, victim);
          world.advance(Duration.ofSeconds(30));
          assertThat(hold.isHeld()).isTrue();
        });
  }

  /** Sets the password, which also ends the user's logins, and makes a call. */
  private static List<String> loginsAfterChange(
      World world, Client root, RoutedClient app, String password) {
    app.resetCounts();
    world.await(root.auth().userChangePassword("app", password));
    world.await(app.client.kv().get("any"));
    return passwords(app);
  }

  private static List<String> passwords(RoutedClient routed) {
    return routed.requests.stream()
        .filter(AuthenticateRequest.class::isInstance)
        .map(request -> ((AuthenticateRequest) request).getPassword())
        .toList();
  }

  private Path write(String text) throws IOException {
    return Files.writeString(directory.resolve("password"), text);
  }

  private RoutedClient withFile(World world) throws IOException {
    return connect(world, ClientConfig.DEFAULT.withPasswordFile("app", write("first\n")));
  }

  private static ClientConfig as(String user, String password) {
    return ClientConfig.DEFAULT.withCredentials(new Credentials(user, password));
  }

  private static RoutedClient connect(World world, ClientConfig config) {
    return new RoutedClient(world, Route.LIST, world.members().get(0), config);
  }

  /** Returns a client of the administrator. */
  private static Client accessControl(World world, int members) {
    world.cluster(members).awaitLeader();
    Client root = connect(world, as("root", "first")).client;
    world.await(root.auth().roleAdd("root"));
    for (String user : List.of("root", "app")) {
      world.await(root.auth().userAdd(user, "first"));
      world.await(root.auth().userGrantRole(user, "root"));
    }
    world.await(root.auth().enable());
    return root;
  }
}
