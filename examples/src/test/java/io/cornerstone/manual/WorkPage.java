package io.cornerstone.manual;

import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.observe.opentelemetry.OpenTelemetryInterceptor;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** The code of {@code docs/recipes/work.md}. */
abstract class WorkPage extends Surroundings {
  private static final ScopedValue<String> WORK_NAME = ScopedValue.newInstance();

  abstract void audit(String line);

  void onStop(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      CurrentWork.onStop(statement::cancel);
      statement.execute("CALL bill_all()");
    }
  }

  CoordinatorOptions traces() {
    CoordinatorOptions traced =
        CoordinatorOptions.DEFAULT.withInterceptor(new OpenTelemetryInterceptor(openTelemetry));
    return traced;
  }

  CoordinatorOptions scopedValue() {
    CoordinatorOptions scoped =
        CoordinatorOptions.DEFAULT.withInterceptor(work ->
            ScopedValue.where(WORK_NAME, work.name())
                .call(() -> {
                  work.proceed();
                  return null;
                }));
    return scoped;
  }

  CoordinatorOptions interceptor() {
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT.withInterceptor(work -> {
          audit(work.kind() + " " + work.name() + ", attempt " + work.attempt());
          work.proceed();
        });
    return options;
  }
}
