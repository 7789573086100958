package io.cornerstone.recipes.usercode;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tries each place that calls the user's code with each {@link Conduct}, on the default threads.
 * Everything else must go on, and each exception must reach the caller or the log.
 */
@WithCluster(isolation = Isolation.CLUSTER)
class UserCodeIT {
  @TestFactory
  Stream<DynamicTest> cannotBreakTheClient(Client client) {
    return Stream.of(ClientPlaces.ALL, RecipePlaces.ALL, WorkPlaces.ALL)
        .flatMap(List::stream)
        .flatMap(place -> Stream.of(Conduct.values()).map(conduct -> cell(client, place, conduct)));
  }

  static DynamicTest cell(Client client, Place place, Conduct conduct) {
    String name = place.name() + " " + conduct;
    return DynamicTest.dynamicTest(
        name,
        () -> {
          try (Trial trial = new Trial(client, conduct)) {
            place.script().run(trial);
            trial.checkNothingWasSilent();
          } catch (Exception | AssertionError e) {
            throw new AssertionError(name + ": " + e, e);
          }
        });
  }
}
