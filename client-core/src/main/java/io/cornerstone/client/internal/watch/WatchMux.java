package io.cornerstone.client.internal.watch;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.history.HistoryChange;
import io.cornerstone.client.internal.scan.JoinBudget;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.internal.wire.WatchWire;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of one stream. Requests by users, and responses and losses of the stream are input;
 * requests to the server and deliveries are output. Pure: no thread, clock or connection.
 *
 * <p><b>Resuming.</b> All events of a watcher below its revision {@code next} are delivered. {@code
 * next} is one above the last delivered event or progress notification; initially it is the start
 * revision, or one above the revision at which the server accepted the watcher. After the loss of a
 * stream, each watcher is created again at its {@code next}, and events below it are dropped.
 * Events of one revision are never separated, so a revision is delivered completely or not at all.
 *
 * <p><b>Old servers</b> accept a watcher at exactly the compacted revision, but omit the deletions
 * of that revision ({@link CompactionRule}). There a watcher resumes one revision earlier, so that
 * it ends as compacted instead. No watcher resumes until the rule of the server is known.
 *
 * <p><b>Ids.</b> The client chooses a new watch id for each create request and never uses it again.
 * So a late response to an abandoned request cannot be mistaken for another one. The response to a
 * rejected create request has no id. Servers answer create requests in order, so it belongs to the
 * oldest unanswered one. {@link WatchIds} gives this behaviour to servers that lack it. Events
 * outside the range of a watcher are dropped.
 *
 * <p><b>Fragments.</b> A watcher that is cancelled because a revision is too large is created again
 * at that revision, and asks for fragments. It does not ask from the start, because the time that
 * etcd takes to split a message is quadratic in its events: minutes for 100,000 deletions. A proxy
 * ends the whole stream instead and does not name the watcher, so then all of them ask. A watcher
 * ends if its fragments exceed the whole {@link JoinBudget}, and pauses if others leave it too
 * little.
 *
 * <p><b>Progress.</b> The answer to a progress request (watch id -1) moves the watchers that the
 * server had when it read the request. On etcd, the acceptance of a later watcher can overtake that
 * answer, and some requests get none. So a watcher that is accepted while a request is open takes
 * only answers above the revision of its acceptance, which no earlier request can have.
 */
final class WatchMux {
  private static final long REJECTED_ID = -1;
  private static final long ALL_WATCHERS_ID = -1;

  /**
   * Watchers ask for periodic notifications, in case progress requests are unsafe or unanswered.
   * That costs a message for each watcher, so it ends at this number of watchers on the stream.
   */
  private static final int NOTIFIED_MAX = 100;

  /** Receives the output. Must not call back into the multiplexer. */
  interface Output {
    void send(WatchRequest request);

    /** Takes back a create request. Returns false if it is on its way to the server. */
    default boolean withdraw(long watchId) {
      return false;
    }

    /** A server has accepted the watcher for the first time, at this revision of the store. */
    void created(long watcher, long revision);

    /** Events of complete revisions, in order. The header is that of the last message. */
    void events(long watcher, ResponseHeader header, List<Event> events);

    void progress(long watcher, long revision);

    /** The next revision has risen through progress that the user did not ask for. */
    default void advanced(long watcher) {}

    /** The stream of the watcher was lost, or a server has accepted the watcher again. */
    void connectionChanged(long watcher, boolean isConnected);

    /** The watcher has ended. No call follows. */
    void ended(long watcher, WatchEnd end);

    /** The watcher is paused, because others hold the memory that it needs. Resume it later. */
    void postponed(long watcher);

    /** Requests another stream. */
    void restart(String reason);
  }

  private final Output output;
  private final JoinBudget budget;
  private final LongMap<Entry> watchers = new LongMap<>();
  private final LongMap<Entry> byWireId = new LongMap<>();

  /** The watch ids of unanswered create requests, oldest first. */
  private final Deque<Long> unanswered = new ArrayDeque<>();

  private long lastWireId;
  private long openProgressRequests;
  private boolean open;
  private CompactionRule rule;
  private boolean isRuleNeeded; // A watcher waits for it.

  WatchMux(Output output) {
    this(output, CompactionRule.KEEPS_DELETIONS);
  }

  WatchMux(Output output, CompactionRule rule) {
    this(output, rule, JoinBudget.OF_JVM);
  }

  WatchMux(Output output, CompactionRule rule, JoinBudget budget) {
    this.output = output;
    this.budget = budget;
    this.rule = rule;
  }

  /** Whether a watcher cannot resume on the current stream until {@link #ruleKnown} is called. */
  boolean needsRule() {
    return isRuleNeeded;
  }

  /** Resumes the watchers that have waited for the rule of the server. */
  void ruleKnown(CompactionRule known) {
    rule = known;
    isRuleNeeded = false;
    watchers.values().stream().filter(entry -> entry.wireId == 0).forEach(this::create);
  }

  boolean isEmpty() {
    return watchers.size() == 0;
  }

  /** Whether a create request is unanswered. */
  boolean awaitsAnswer() {
    return !unanswered.isEmpty();
  }

  /** The next revision of a watcher; 0 if it is unknown. */
  long next(long id) {
    Entry entry = watchers.get(id);
    return entry == null ? 0 : entry.next;
  }

  /** The number of watchers that no server has accepted yet. */
  int waiting() {
    return (int) watchers.values().stream().filter(entry -> !entry.announced).count();
  }

  /** The number of paused watchers. */
  int paused() {
    return (int) watchers.values().stream().filter(entry -> entry.paused).count();
  }

  /** Adds a watcher. Start revision 0 means the current revision. */
  void add(long id, KeyRange range, WatchOptions options, long startRevision) {
    Entry entry = new Entry(id, range, options, startRevision);
    watchers.put(id, entry);
    create(entry);
  }

  /** Closes a watcher on behalf of its user. */
  void close(long id) {
    Entry entry = watchers.get(id);
    if (entry != null) {
      leaveStream(entry);
      end(entry, new WatchEnd.Closed());
    }
  }

  void closeAll() {
    watchers.values().forEach(entry -> end(entry, new WatchEnd.Closed()));
  }

  /**
   * Ends a watcher whose next revision belongs to a history that the cluster no longer has. One
   * without a revision yet continues in the new history.
   */
  void endOutdated(long id, HistoryChange change) {
    Entry entry = watchers.get(id);
    if (entry != null && entry.next > 0) {
      leaveStream(entry);
      end(entry, change.end(entry.next));
    }
  }

  /** Cancels a watcher at the server until its slow listener has caught up. */
  void pause(long id) {
    Entry entry = watchers.get(id);
    if (entry != null && !entry.paused) {
      entry.paused = true;
      entry.interrupted = true;
      leaveStream(entry);
    }
  }

  /** Resumes a paused watcher at its next revision. */
  void resume(long id) {
    Entry entry = watchers.get(id);
    if (entry != null && entry.paused) {
      entry.paused = false;
      create(entry);
    }
  }

  /** Creates all watchers on a new stream, without waiting for the responses. */
  void streamOpened() {
    open = true;
    watchers.values().forEach(this::create);
  }

  /**
   * Handles the replacement of a working stream. Listeners are notified only if the next one fails.
   */
  void streamReplaced() {
    open = false;
    isRuleNeeded = false;
    byWireId.clear();
    unanswered.clear();
    openProgressRequests = 0;
    for (Entry entry : watchers.values()) {
      entry.interrupted = true;
      entry.wireId = 0;
      entry.dropFragments();
    }
  }

  /** Lets all watchers ask for fragments when they are created again. */
  void askForFragments() {
    watchers.values().forEach(entry -> entry.options = entry.options.withFragment());
  }

  /** Whether all watchers allow fragments. */
  boolean hasAskedForFragments() {
    return watchers.values().stream().allMatch(entry -> entry.options.fragment());
  }

  void streamLost() {
    streamReplaced();
    for (Entry entry : watchers.values()) {
      if (!entry.disconnected) {
        entry.disconnected = true;
        output.connectionChanged(entry.id, false);
      }
    }
  }

  /**
   * Returns whether progress up to this revision would move a watcher that has had no events since
   * the previous call. Busy watchers move by their events.
   */
  boolean lookForQuietWatchers(long revision) {
    boolean isFound = false;
    for (Entry entry : byWireId.values()) {
      isFound |= !entry.hadEvents && entry.isMovedBy(revision);
      entry.hadEvents = false;
    }
    return isFound;
  }

  /** A progress request was sent on the current stream. */
  void progressRequested() {
    openProgressRequests++;
  }

  void onResponse(WatchResponse response) {
    if (response.getCreated()) {
      onCreated(response);
      return;
    }
    if (response.getWatchId() == ALL_WATCHERS_ID
        && !response.getCanceled()
        && openProgressRequests > 0) {
      onProgressOfAll(response.getHeader().getRevision());
      return;
    }
    Entry entry = byWireId.get(response.getWatchId());
    if (entry == null) {
      return; // Closed or paused in the meantime.
    }
    if (response.getCanceled() || response.getCompactRevision() > 0) {
      onCanceled(entry, response);
    } else if (response.getEventsCount() > 0 || response.getFragment()) {
      onEvents(entry, response);
    } else if (entry.fragments != null) {
      deliver(entry, response.getHeader(), List.of()); // The last part is empty.
    } else {
      onProgress(entry, response.getHeader().getRevision());
    }
  }

  private void create(Entry entry) {
    if (!open || entry.paused) {
      return;
    }
    boolean resumes = entry.interrupted && entry.next > 1;
    if (resumes && rule == CompactionRule.UNKNOWN) {
      isRuleNeeded = true;
      return;
    }
    long start = resumes && rule == CompactionRule.LOSES_DELETIONS ? entry.next - 1 : entry.next;
    entry.wireId = ++lastWireId;
    byWireId.put(entry.wireId, entry);
    unanswered.add(entry.wireId);
    entry.progressFrom = Long.MAX_VALUE;
    WatchOptions options =
        byWireId.size() <= NOTIFIED_MAX ? entry.options.withProgressNotify() : entry.options;
    output.send(WatchWire.create(entry.wireId, entry.range, options, start));
  }

  private void leaveStream(Entry entry) {
    if (entry.wireId != 0) {
      if (output.withdraw(entry.wireId)) {
        unanswered.removeLastOccurrence(entry.wireId);
      } else {
        output.send(WatchWire.cancel(entry.wireId));
      }
      forgetWireId(entry);
    }
  }

  private void forgetWireId(Entry entry) {
    byWireId.remove(entry.wireId);
    entry.wireId = 0;
    entry.dropFragments();
  }

  private void onCreated(WatchResponse response) {
    Long answered = answered(response.getWatchId());
    Entry entry = answered == null ? null : byWireId.get(answered);
    if (entry == null) {
      return; // Closed or paused before the response arrived.
    }
    if (response.getCanceled()) {
      onCanceled(entry, response);
      return;
    }
    long revision = response.getHeader().getRevision();
    if (entry.next == 0 && revision == 0) {
      leaveStream(entry); // It could not resume, and its user could not tell what it has missed.
      output.restart("a watcher was accepted without a revision");
      return;
    }
    if (entry.next == 0) {
      entry.next = revision + 1;
    }
    entry.progressFrom = openProgressRequests == 0 ? 0 : revision + 1;
    if (!entry.announced) {
      entry.announced = true;
      output.created(entry.id, revision);
    }
    if (entry.disconnected) {
      entry.disconnected = false;
      output.connectionChanged(entry.id, true);
    }
  }

  /** The watch id of the create request that a response belongs to. */
  private @Nullable Long answered(long watchId) {
    if (watchId == REJECTED_ID) {
      return unanswered.poll();
    }
    return unanswered.removeFirstOccurrence(watchId) ? watchId : null;
  }

  private void onEvents(Entry entry, WatchResponse response) {
    List<Event> events = within(entry.range, from(entry.next, response.getEventsList()));
    if (!response.getFragment()) {
      deliver(entry, response.getHeader(), events);
      return;
    }
    if (entry.fragments == null) {
      entry.fragments = new Fragments(budget);
    }
    if (events.isEmpty() || entry.fragments.add(events)) {
      return;
    }
    if (budget.fitsAlone(entry.fragments.bytes())) {
      pause(entry.id);
      output.postponed(entry.id);
    } else {
      String reason = "revision " + revisionOf(events.get(0)) + " exceeds " + budget.describe();
      leaveStream(entry);
      end(entry, new WatchEnd.Refused(reason, Optional.empty()));
    }
  }

  private void deliver(Entry entry, ResponseHeader header, List<Event> lastPart) {
    List<Event> fresh = lastPart;
    if (entry.fragments != null) {
      fresh = entry.fragments.take();
      fresh.addAll(lastPart);
      entry.fragments = null;
    }
    if (!fresh.isEmpty()) {
      entry.next = revisionOf(fresh.getLast()) + 1;
      entry.hadEvents = true;
      output.events(entry.id, header, fresh);
    }
  }

  /** Removes events that are already delivered. They come first, because events are in order. */
  private static List<Event> from(long next, List<Event> events) {
    int first = 0;
    while (first < events.size() && revisionOf(events.get(first)) < next) {
      first++;
    }
    return first == 0 ? events : events.subList(first, events.size());
  }

  private static List<Event> within(KeyRange range, List<Event> events) {
    for (Event event : events) {
      if (!WatchWire.isWithin(range, event)) {
        return events.stream().filter(one -> WatchWire.isWithin(range, one)).toList();
      }
    }
    return events;
  }

  private static long revisionOf(Event event) {
    return event.getKv().getModRevision();
  }

  private void onProgress(Entry entry, long revision) {
    if (revision + 1 >= entry.next) {
      entry.next = revision + 1;
      if (entry.options.progressNotify()) {
        output.progress(entry.id, revision);
      } else {
        output.advanced(entry.id);
      }
    }
  }

  private void onProgressOfAll(long revision) {
    openProgressRequests--;
    for (Entry entry : byWireId.values()) {
      if (entry.isMovedBy(revision)) {
        entry.next = revision + 1;
        output.advanced(entry.id);
      }
    }
  }

  private void onCanceled(Entry entry, WatchResponse response) {
    String reason = response.getCancelReason();
    long tooLarge = CancelReasons.tooLargeRevision(reason);
    if (response.getCompactRevision() > 0) {
      leaveStream(entry); // etcd keeps such a watcher until it is cancelled or its stream ends.
    } else {
      forgetWireId(entry);
    }
    if (tooLarge > 0 && !entry.options.fragment()) {
      entry.options = entry.options.withFragment();
      entry.next = Math.max(entry.next, tooLarge); // Earlier revisions may be compacted by now.
      create(entry);
    } else if (response.getCompactRevision() > 0 || reason.equals(EtcdError.COMPACTED.message())) {
      end(entry, new WatchEnd.Compacted(entry.next, response.getCompactRevision()));
    } else if (response.getCreated() && CancelReasons.isTransient(reason)) {
      output.restart(reason);
    } else if (!reason.isEmpty()) {
      end(entry, new WatchEnd.Refused(reason, CancelReasons.error(reason)));
    } else {
      // Neither the client nor the server has a reason to end the watcher, so it resumes on another
      // stream.
      output.restart("a watcher was cancelled without a reason");
    }
  }

  private void end(Entry entry, WatchEnd end) {
    forgetWireId(entry);
    watchers.remove(entry.id);
    output.ended(entry.id, end);
  }
}
