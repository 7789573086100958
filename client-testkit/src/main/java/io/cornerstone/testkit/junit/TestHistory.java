package io.cornerstone.testkit.junit;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.history.client.ClientHistory;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** The history of a test that declares a {@link ClientHistory}. */
final class TestHistory {
  private static final Namespace NAMESPACE = Namespace.create(TestHistory.class);

  private TestHistory() {}

  /** Returns the history of a test. Creates it at the first call. */
  static ClientHistory of(ExtensionContext context) {
    if (context.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "a ClientHistory belongs to one test: declare it at the test, or at a @BeforeEach"
              + " method");
    }
    return existing(context)
        .orElseGet(() -> {
          ClientHistory created = new ClientHistory();
          context.getStore(NAMESPACE).put(ClientHistory.class, created);
          return created;
        });
  }

  private static Optional<ClientHistory> existing(ExtensionContext context) {
    return Optional.ofNullable(
        context.getStore(NAMESPACE).get(ClientHistory.class, ClientHistory.class));
  }

  /** Returns the client that a test gets: a recorded one if the test has a history. */
  static Client clientOf(ExtensionContext context, Client client) {
    boolean isDeclared =
        context.getTestMethod().stream()
            .flatMap(test -> Arrays.stream(test.getParameters()))
            .filter(parameter -> parameter.getType() == ClientHistory.class)
            .anyMatch(parameter -> !OtherResolvers.claim(parameter, context));
    return isDeclared || existing(context).isPresent()
        ? of(context).record("client", client)
        : client;
  }

  /** Returns the history if it must be checked; a test that has failed already has a reason. */
  static Optional<ClientHistory> toCheck(ExtensionContext context) {
    return context.getExecutionException().isPresent() ? Optional.empty() : existing(context);
  }
}
