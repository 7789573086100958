package io.cornerstone.cli.ctl.recipes;

import io.cornerstone.cli.ctl.text.HexText;
import io.cornerstone.cli.inspect.DeadItem;
import io.cornerstone.cli.inspect.Participant;
import io.cornerstone.cli.inspect.Phrases;
import io.cornerstone.cli.inspect.QueueRates;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.SessionView;
import io.cornerstone.cli.inspect.WorkProblem;
import io.cornerstone.client.Bytes;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes recipes for a person, in printable text. Pure. */
public final class RecipeText {
  private static final int VALUE_CHARS_MAX = 60;

  private final Times times;
  private final WorkText work;
  private final boolean hasBorders;

  public RecipeText(Instant now, boolean hasBorders) {
    this.times = new Times(now);
    this.work = new WorkText(times, hasBorders);
    this.hasBorders = hasBorders;
  }

  /** One row for each recipe. */
  public String list(List<Recipe> recipes) {
    Rows rows = new Rows("NAME", "KIND", "STATE");
    recipes.forEach(
        recipe -> rows.add(recipe.id().name(), kind(recipe.kinds()), stateWithProblems(recipe)));
    return rows.text(hasBorders);
  }

  /** One row for each job. */
  public String jobs(List<Recipe> jobs) {
    return work.jobs(jobs);
  }

  public TimerText timers() {
    return new TimerText(times, hasBorders);
  }

  private static String kind(List<RecipeKind> kinds) {
    return kinds.get(0).label() + (kinds.size() > 1 ? "?" : "");
  }

  private String state(Recipe recipe) {
    return switch (recipe) {
      case Recipe.Line line -> stateOfHolders(line);
      case Recipe.Queue queue -> stateOfItems(queue);
      case Recipe.Timers all -> timers().state(all);
      case Recipe.Job job -> work.state(job);
      case Recipe.Partitions all -> work.state(all);
      case Recipe.Limiter limiter -> work.state(limiter);
      case Recipe.Once once -> work.state(once);
    };
  }

  private String stateWithProblems(Recipe recipe) {
    return recipe.progress().problems().stream()
        .map(problem -> "; " + headline(problem) + " (" + problem.brief() + ")")
        .collect(Collectors.joining("", state(recipe), ""));
  }

  /** Such as {@code overdue for 1h5m}. */
  private String headline(WorkProblem problem) {
    return Phrases.of(problem.kind())
        + problem.since().map(time -> " " + times.lasting(time)).orElse("");
  }

  private String stateOfItems(Recipe.Queue queue) {
    return "%d waiting, %d in flight, %d delayed, %d dead"
            .formatted(queue.waiting(), queue.inFlight(), queue.delayed(), queue.dead())
        + queue
            .oldest()
            .flatMap(Recipe.Item::putAt)
            .map(at -> "; oldest put " + times.ago(at))
            .orElse("")
        + (queue.lacksConsumer() ? "; no consumer" : "");
  }

  private static String stateOfHolders(Recipe.Line recipe) {
    List<Participant> holders = recipe.holders();
    String waiting = recipe.waiters().isEmpty() ? "" : ", " + recipe.waiters().size() + " waiting";
    return switch (recipe.kinds().get(0)) {
      case LOCK -> "held by " + who(holders.get(0)) + waiting;
      case ELECTION -> "led by " + who(holders.get(0)) + waiting;
      case SEMAPHORE ->
          "%d of %d permits held%s%s"
              .formatted(
                  holders.stream().mapToInt(Participant::permits).sum(),
                  recipe.permits(),
                  waiting,
                  recipe
                      .lowerPermitsOfWaiters()
                      .map(limit -> " under a limit of " + limit)
                      .orElse(""));
      case READ_WRITE_LOCK ->
          (holders.get(0).mode().equals("write")
                  ? "written by " + who(holders.get(0))
                  : count(holders.size(), "reader"))
              + waiting;
      case SERVICE -> count(recipe.participants().size(), "instance");
      default ->
          count(recipe.participants().size(), "member")
              + (recipe.kinds().size() > 1 ? ", oldest: " + who(recipe.participants().get(0)) : "");
    };
  }

  static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** The best name that is known for the process of a participant; not escaped yet. */
  public static String who(Participant one) {
    if (one.mode().equals("shedlock")) {
      String[] timeAndHost = one.key().value().utf8().split(" ", 2);
      return value(Bytes.of(timeAndHost[1])) + " (ShedLock, at most " + timeAndHost[0] + ")";
    }
    return one.identity()
        .map(RecipeText::process)
        .orElseGet(() ->
            one.key().value().isEmpty() || isInternal(one.key().value())
                ? "session " + one.session().hex()
                : value(one.key().value()));
  }

  private static String process(Identity identity) {
    String place =
        "process "
            + identity.process()
            + (identity.host().isEmpty() ? "" : " on " + identity.host());
    String instance = identity.instance();
    boolean isDefault = instance.isEmpty() || instance.contains("process " + identity.process());
    String names = (identity.application() + (isDefault ? "" : " " + instance)).strip();
    return names.isEmpty() ? place : names + " (" + place + ")";
  }

  /** Bytes that are not UTF-8 are all shown as {@code \xNN}. */
  static String value(Bytes bytes) {
    String utf8 = bytes.utf8();
    String text = Bytes.of(utf8).equals(bytes) ? Printable.of(utf8) : HexText.of(bytes);
    return text.codePointCount(0, text.length()) <= VALUE_CHARS_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, VALUE_CHARS_MAX - 3)) + "...";
  }

  /** A heading, and one row for each participant. */
  public String details(Recipe recipe) {
    StringBuilder text = new StringBuilder();
    text.append(
        Printable.of(kind(recipe.kinds()) + " " + recipe.id().name() + ": " + state(recipe)));
    text.append('\n');
    Optional<String> own = work.details(recipe);
    if (own.isPresent()) {
      return text + own.get();
    }
    for (WorkProblem problem : recipe.progress().problems()) {
      text.append(Printable.of("Problem: " + headline(problem) + ". " + problem.explanation()))
          .append('\n');
    }
    if (recipe.kinds().size() > 1) {
      text.append("Its keys do not tell its kind: ")
          .append(
              recipe.kinds().stream().map(RecipeKind::label).collect(Collectors.joining(" or ")))
          .append(". In a lock or election, the first row holds.\n");
    }
    if (recipe instanceof Recipe.Queue queue && queue.oldest().isPresent()) {
      Recipe.Item oldest = queue.oldest().get();
      text.append(Printable.of("Oldest item: " + oldest.id()))
          .append(", deliveries: " + oldest.deliveries() + "\n");
    }
    if (recipe instanceof Recipe.Queue queue) {
      queue.nextRetry().ifPresent(retry -> text.append(retry(retry)));
    }
    if (!recipe.isComplete()) {
      text.append("It has more keys than were read, so rows can be missing, the holder's too.\n");
    }
    return text + participants(recipe);
  }

  private String participants(Recipe recipe) {
    Rows rows =
        new Rows(
            "ROLE",
            "PROCESS",
            "SESSION",
            "TOKEN",
            "REQUESTED",
            "HELD SINCE",
            "VALUE",
            "DUE",
            "ASKED TO RELEASE");
    for (Participant one : recipe.participants()) {
      rows.add(
          role(recipe.kinds(), one),
          one.identity().map(RecipeText::process).orElse(""),
          one.session().isNone() ? "" : one.session().hex(),
          Long.toString(one.token()),
          recipe instanceof Recipe.Queue || recipe instanceof Recipe.Timers
              ? ""
              : times.ago(one.requestedAt()),
          one.heldAtLeastSince()
              .map(time -> "at least " + times.ago(time))
              .orElse(times.ago(one.heldSince())),
          ownValue(one),
          times.ago(recipe.progress().dueAt(one)),
          asked(one));
    }
    return rows.text(hasBorders);
  }

  private String retry(Recipe.Retry retry) {
    StoredFailure failure = retry.failure();
    return Printable.of(
            "Next retry: %s; delivery %d failed %s in %s: %s"
                .formatted(
                    times.due(retry.dueAt()),
                    failure.delivery(),
                    times.ago(failure.time()),
                    failure.worker(),
                    failure.error()))
        + "\n";
  }

  /** Without what the other columns say already. */
  private static String ownValue(Participant one) {
    Bytes value = one.key().value();
    if (one.mode().equals("item")) {
      return TimerKeys.keyOf(value.utf8()).orElse(value.utf8());
    }
    boolean isInstance =
        one.identity().filter(id -> id.instance().equals(value.utf8())).isPresent();
    return isInstance || isInternal(value) ? "" : value(value);
  }

  private static boolean isInternal(Bytes value) {
    return value.startsWith(KeyParts.PERMITS) || value.equals(KeyParts.DOWNGRADED);
  }

  private static String asked(Participant one) {
    return one.releaseRequest()
        .map(request -> value(Bytes.of(request.reason())) + (one.isForced() ? " (forced)" : ""))
        .orElse("");
  }

  private static String role(List<RecipeKind> kinds, Participant one) {
    boolean holds = one.role() == Participant.Role.HOLDER;
    String role = one.role().name().toLowerCase(Locale.ROOT);
    return switch (kinds.get(0)) {
      case ELECTION -> holds ? "leader" : "candidate";
      case SERVICE -> "instance";
      case JOB -> holds ? "runs it" : "instance";
      case PARTITIONS -> holds ? "owner" : "member";
      case SEMAPHORE -> role + " (" + count(one.permits(), "permit") + ")";
      case READ_WRITE_LOCK -> role + " (" + one.mode() + ")";
      case QUEUE, TIMERS ->
          holds
              ? "handler"
              : (one.role() == Participant.Role.WAITER ? "waiting " : "") + one.mode();
      default -> role;
    };
  }

  /** One line. */
  public static String rates(QueueRates.Rates rates) {
    return String.format(
        Locale.ROOT,
        "Items per second: %.1f put, %.1f done, %.1f dead\n",
        rates.put(),
        rates.done(),
        rates.dead());
  }

  /** A heading for each session, and one row for each of its places. */
  public String sessions(List<SessionView> sessions) {
    return sessions.stream().map(this::session).collect(Collectors.joining("\n"));
  }

  private String session(SessionView session) {
    String heading =
        "session "
            + session.lease().hex()
            + session
                .identity()
                .map(id -> " of " + process(id) + ", started " + started(id))
                .or(() -> session.instanceName().map(name -> " of " + name))
                .orElse("")
            + ": %ds of %ds left"
                .formatted(session.remaining().toSeconds(), session.ttl().toSeconds());
    Rows rows = new Rows("NAME", "KIND", "ROLE", "REQUESTED");
    for (SessionView.Place place : session.places()) {
      Participant one = place.participant();
      rows.add(
          place.recipe().name(),
          kind(place.kinds()),
          role(place.kinds(), one),
          times.ago(one.requestedAt()));
    }
    return Printable.of(heading)
        + "\n"
        + rows.text(hasBorders)
        + (session.isComplete() ? "" : "It can have more places; --id shows up to 1000 recipes.\n");
  }

  private static Instant started(Identity identity) {
    return identity.started().truncatedTo(ChronoUnit.SECONDS);
  }

  /** One row for each letter. */
  public String deadLetters(List<DeadItem> letters) {
    Rows rows =
        new Rows("ID", "DELIVERIES", "PUT", "BYTES", "PAYLOAD", "FAILED", "WORKER", "CAUSE");
    for (DeadItem letter : letters) {
      rows.add(
          letter.item().id(),
          Long.toString(letter.item().deliveries()),
          times.ago(letter.item().putAt()),
          Integer.toString(letter.payloadBytes()),
          value(letter.payload()),
          times.ago(letter.failure().map(StoredFailure::time)),
          letter.failure().map(StoredFailure::worker).orElse(""),
          letter.cause());
    }
    return rows.text(hasBorders);
  }
}
