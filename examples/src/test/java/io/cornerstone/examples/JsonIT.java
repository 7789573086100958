package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.ContenderStatus;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobStatus;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerCounts;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.grpc.Endpoint;
import io.cornerstone.recipes.lock.ContenderView;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The values that a controller returns are written whole by Jackson. */
@WithCluster
class JsonIT {
  private static final JsonMapper MAPPER = new JsonMapper();
  private static final Instant TIME = Instant.parse("2100-01-01T00:00:00Z");
  private static final Bytes KEY = Bytes.of("a");
  private static final LeaseId LEASE = new LeaseId(7);

  private static final Codec<String> PICKY =
      Codec.of(
          Bytes::of,
          bytes -> {
            if (bytes.utf8().equals("bad")) {
              throw new IllegalArgumentException("unreadable");
            }
            return bytes.utf8();
          });

  /** A value, its declared type, and some of the properties that its JSON must have. */
  private record Row(Class<?> type, Object value, String properties) {}

  private record Settings(Schedule schedule) {}

  @Test
  void eachValueIsWrittenWhole(TestCluster cluster, Client client) throws Exception {
    List<Row> rows = new ArrayList<>(plainValues());
    try (Coordinator coordinator = Coordinator.of(client)) {
      rows.addAll(timers(coordinator));
      rows.addAll(job(cluster, coordinator));
      rows.addAll(deadLetters(coordinator));
      rows.add(new Row(Diagnosis.class, client.diagnose().join(), "{}"));
    }

    SoftAssertions softly = new SoftAssertions();
    for (Row row : rows) {
      JsonNode json = MAPPER.readTree(MAPPER.writeValueAsString(row.value()));
      String name = row.type().getSimpleName() + " as " + json;
      softly.assertThat(json.propertyNames()).as(name).containsAll(accessors(row.type()));
      softly
          .assertThat(json.properties())
          .as(name)
          .containsAll(MAPPER.readTree(row.properties().replace('\'', '"')).properties());
      softly.assertThat(MAPPER.readTree(inAList(row)).values()).as(name).containsExactly(json);
    }
    softly.assertAll();
  }

  @Test
  void aJobShowsNothingButItsAccessors(TestCluster cluster, Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      for (Row row : job(cluster, coordinator)) {
        assertThat(MAPPER.readTree(MAPPER.writeValueAsString(row.value())).propertyNames())
            .containsExactlyInAnyOrderElementsOf(accessors(row.type()));
      }
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  sealed interface Command {}

  @JsonTypeName("ship")
  record Ship(String id) implements Command {}

  @Test
  void aPayloadKeepsTheTypeIdOfItsDeclaredType(Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      Codec<Command> codec = Codec.of(_ -> KEY, _ -> new Ship("7"));
      CoordinatedTimers<Command> timers = coordinator.timers("commands", codec);
      timers.set("a", Schedule.at(TIME), new Ship("7"));
      CoordinatedQueue<Command> queue = coordinator.queue("shipments", codec);
      queue.put(new Ship("7"));
      queue.take().fail(new PermanentFailureException("no paper")).join();

      assertThat(
              List.of(
                  MAPPER
                      .writerFor(new TypeReference<List<TimerStatus<Command>>>() {})
                      .writeValueAsString(timers.list("", "", 1)),
                  MAPPER
                      .writerFor(new TypeReference<List<DeadLetter<Command>>>() {})
                      .writeValueAsString(queue.deadLetters(1))))
          .allSatisfy(json -> assertThat(json).contains("{\"type\":\"ship\",\"id\":\"7\"}"));
    }
  }

  interface Renamed {
    @JsonProperty("id")
    String key();
  }

  @JsonIgnoreProperties("payload")
  interface WithoutPayload extends Renamed {}

  @Test
  void aMixInOfTheApplicationApplies(Client client) throws Exception {
    JsonMapper mapper =
        JsonMapper.builder().addMixIn(TimerStatus.class, WithoutPayload.class).build();
    try (Coordinator coordinator = Coordinator.of(client)) {
      assertThat(
              mapper.<JsonNode>valueToTree(timers(coordinator).getFirst().value()).propertyNames())
          .contains("id", "nextRun")
          .doesNotContain("key", "payload");
    }
  }

  /** Spring writes a list by the type that the controller declares. */
  private static String inAList(Row row) {
    return MAPPER
        .writerFor(MAPPER.getTypeFactory().constructCollectionType(List.class, row.type()))
        .writeValueAsString(List.of(row.value()));
  }

  private static List<String> accessors(Class<?> type) {
    if (type.isRecord()) {
      return Stream.of(type.getRecordComponents()).map(component -> component.getName()).toList();
    }
    return Stream.of(type.getDeclaredMethods())
        .filter(method -> Modifier.isPublic(method.getModifiers()))
        .map(Method::getName)
        .filter(name -> !name.equals("toString"))
        .map(name -> name.matches("is[A-Z].*") ? name.substring(2).toLowerCase(Locale.ROOT) : name)
        .toList();
  }

  private static List<Row> plainValues() {
    return List.of(
        row(new Settings(Schedule.every(Duration.ofMinutes(5))), "{'schedule': 'every PT5M'}"),
        row(
            new ContenderStatus(true, 3, 1, Optional.empty(), Optional.of("anna")),
            "{'isHolder': true, 'side': null, 'instanceName': 'anna'}"),
        row(new ContenderView("anna", LEASE, 3), "{'lease': {'value': 7, 'none': false}}"),
        row(new Endpoint("127.0.0.1:80", ""), "{'address': '127.0.0.1:80'}"),
        row(new QueueCounts(1, 2, 3, 4), "{'dead': 4}"),
        row(new TimerCounts(1, 2, 3, 4, 5), "{'paused': 5}"),
        row(new ItemFailure("no paper", TIME, "anna", 1), "{'time': '2100-01-01T00:00:00Z'}"));
  }

  private static Row row(Record value, String properties) {
    return new Row(value.getClass(), value, properties);
  }

  private static List<Row> timers(Coordinator coordinator) throws InterruptedException {
    CoordinatedTimers<String> timers = coordinator.timers("reminders", PICKY);
    timers.set("a", Schedule.at(TIME), "good");
    timers.set("b", Schedule.at(TIME), "bad");
    timers.pause("b");
    List<TimerStatus<String>> both = timers.list("", "", 2);
    return List.of(
        new Row(
            TimerStatus.class,
            both.getFirst(),
            """
            {'key': 'a', 'payload': 'good', 'payloadError': null, 'paused': false,
             'schedule': 'at 2100-01-01T00:00:00Z', 'nextRun': '2100-01-01T00:00:00Z'}
            """),
        new Row(
            TimerStatus.class,
            both.getLast(),
            """
            {'key': 'b', 'payload': null, 'paused': true,
             'payloadError': 'java.lang.IllegalArgumentException: unreadable'}
            """));
  }

  private static List<Row> job(TestCluster cluster, Coordinator coordinator)
      throws InterruptedException {
    CoordinatedJob job = coordinator.schedule("invoices", Schedule.onDemand(), _ -> {});
    job.runNow();
    cluster.await("the run", () -> !job.history().isEmpty());
    return List.of(
        new Row(
            JobStatus.class,
            job.status().orElseThrow(),
            "{'schedule': 'on demand', 'nextRun': null, 'paused': false}"),
        new Row(
            JobRecord.class,
            job.history().getFirst(),
            "{'outcome': 'SUCCEEDED', 'attempt': 1, 'manual': true}"));
  }

  private static List<Row> deadLetters(Coordinator coordinator) throws InterruptedException {
    CoordinatedQueue<String> queue = coordinator.queue("orders", Codec.UTF8);
    for (String payload : List.of("good", "bad")) {
      queue.put(payload);
      queue.take().fail(new PermanentFailureException("no paper")).join();
    }
    List<DeadLetter<String>> both = coordinator.queue("orders", PICKY).deadLetters(2);
    return List.of(
        new Row(
            DeadLetter.class,
            both.getFirst(),
            "{'payload': 'good', 'payloadError': null, 'deliveries': 1}"),
        new Row(
            DeadLetter.class,
            both.getLast(),
            """
            {'payload': null, 'encodedPayload': 'YmFk',
             'payloadError': 'java.lang.IllegalArgumentException: unreadable'}
            """));
  }
}
