package io.cornerstone.compatibility;

import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.observe.CallOutcome;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.env.PeerMeter;
import io.cornerstone.server.env.StoreMeter;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.metrics.ServerMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the names, types and labels of metrics. */
final class Metrics {
  private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (\\w+)");
  private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

  private Metrics() {}

  /** Adds the metrics of a page in the text format of Prometheus. */
  static void addScrape(String section, String page, Listing listing) {
    String name = "";
    for (String line : page.lines().toList()) {
      Matcher type = TYPE.matcher(line);
      if (type.matches()) {
        name = type.group(1);
        listing.add(section, name + " " + type.group(2));
      } else if (!line.startsWith("#")) {
        for (Matcher label = LABEL.matcher(line); label.find(); ) {
          listing.add(section, name + " {" + label.group(1) + "}");
        }
      }
    }
  }

  /** Adds the metrics that a member shows only after an event, such as a failed snapshot. */
  static void addRareEvents(Listing listing) throws ReflectiveOperationException {
    ServerMetrics metrics = new ServerMetrics(new SystemClock(), true);
    for (boolean outcome : List.of(false, true)) {
      reportAll(Meter.class, metrics.meter(), outcome);
      reportAll(StoreMeter.class, metrics.meter().store(), outcome);
      reportAll(PeerMeter.class, metrics.peers(), outcome);
    }
    addScrape("server", metrics.text(), listing);
  }

  /** Calls each method that takes only numbers, booleans and strings. */
  private static <T> void reportAll(Class<T> events, T meter, boolean outcome)
      throws ReflectiveOperationException {
    Map<Class<?>, Object> samples =
        Map.of(long.class, 1L, int.class, 1, boolean.class, outcome, String.class, "sample");
    for (Method event : events.getMethods()) {
      if (samples.keySet().containsAll(List.of(event.getParameterTypes()))) {
        event.invoke(meter, Stream.of(event.getParameterTypes()).map(samples::get).toArray());
      }
    }
  }

  /** Adds the meters that the client reports to Micrometer. */
  static void addClient(Listing listing) {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    MicrometerObserver observer = new MicrometerObserver(registry);
    observer.callStarted("method").ended(new CallOutcome(Optional.empty(), 1, Optional.empty()));
    observer.streamOpened("method", "endpoint", 1);
    observer.streamLost("method", "endpoint", "reason");
    observer.watcherResynced(1, 1);
    observer.watcherEnded(new WatchEnd.Closed());
    observer.leaseEnded(new LeaseId(1), new LeaseState.Lost(LeaseState.LostCause.GONE_AT_SERVER));
    observer.waitEnded("lock", "name", Duration.ZERO, "acquired");
    observer.holdEnded("lock", "name", Duration.ZERO, Optional.of("SESSION_ENDED"));
    observer.leaderChanged("name");
    observer.handlerEnded("queue", "name", Duration.ZERO, false);
    observer.queueMeasured("name", new QueueDepth(0, 0, 0, 0, Optional.empty()));
    observer.campaignStarted("name");
    observer.jobDelayMeasured("name", Duration.ZERO);
    observer.jobMeasured("name", Duration.ZERO);
    registry.forEachMeter(meter -> {
      String name = meter.getId().getName();
      listing.add("client", name + " " + meter.getId().getType().name().toLowerCase(Locale.ROOT));
      meter
          .getId()
          .getTags()
          .forEach(tag -> listing.add("client", name + " {" + tag.getKey() + "}"));
    });
  }
}
