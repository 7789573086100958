package io.cornerstone.spring.internal.actuator;

import io.cornerstone.spring.internal.EmbeddedMembers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;

/** The failure tolerance of a self-forming cluster, under the name that the server exports. */
final class ToleranceMeters implements MeterBinder {
  private final ObjectProvider<EmbeddedMembers.Share> embedded;

  ToleranceMeters(ObjectProvider<EmbeddedMembers.Share> embedded) {
    this.embedded = embedded;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    embedded
        .getObject()
        .member()
        .failureTolerance()
        .forEach((kind, value) ->
            Gauge.builder("cornerstone.failure.tolerance", value::getAsDouble)
                .description(
                    "How many more voters, hosts or zones may fail before the cluster stops; -1 without a leader.")
                .tag("of", kind)
                .register(registry));
  }
}
