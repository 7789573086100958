package io.cornerstone.cli.v2;

import io.cornerstone.cli.v2.tree.Change;
import io.cornerstone.cli.v2.tree.Layout;
import io.cornerstone.cli.v2.tree.Tree;
import io.cornerstone.cli.v2.tree.V2Error;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.http.HttpCall;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The requests that wait for events. Each has a position in the window of events, and no queue: if
 * its client reads so slowly that the position leaves the window, the response ends. Positions and
 * window belong to one thread; the methods that are not private may be called on any.
 */
final class LongPolls {
  /** Half of the HTTP connections of a port, so that writes and health checks find room. */
  static final int POLLS_MAX = 2048;

  /** A stream waits for its client after this much data. */
  private static final int BURST_CHARS = 64 << 10;

  private static final Log log = Log.of(LongPolls.class);

  private final MemberApi member;
  private final Executor thread;
  private final Replies replies;
  private final AtomicBoolean isAwake = new AtomicBoolean();
  private final Set<Poll> polls = ConcurrentHashMap.newKeySet();
  // The events of the window up to knownIndex, without their values.
  private final NavigableMap<Long, Change.Scope> window = new TreeMap<>();
  private long knownIndex;
  private long treeRevision; // Revision of the first write to the tree; 0 if there is none.
  // The last event that was sent; most polls need the same one.
  private long sentIndex;
  private String sentText = "";
  private volatile boolean isLeaving;

  private static final class Poll {
    final HttpCall call;
    final Caller caller;
    final KeysRequest request;
    long nextIndex;
    long burstChars; // Sent since the client last accepted data.

    Poll(HttpCall call, Caller caller, KeysRequest request, long nextIndex) {
      this.call = call;
      this.caller = caller;
      this.request = request;
      this.nextIndex = nextIndex;
    }
  }

  LongPolls(MemberApi member, Executor thread, Replies replies) {
    this.member = member;
    this.thread = thread;
    this.replies = replies;
  }

  /** Starts a poll. Completes when its headers are sent, and fails if it is refused. */
  CompletableFuture<Void> add(HttpCall call, Caller caller, KeysRequest request) {
    return CompletableFuture.runAsync(() -> begin(call, caller, request), thread);
  }

  int count() {
    return polls.size();
  }

  /** Looks for new events, and for callers that have lost their permission. */
  void wake() {
    if (!polls.isEmpty() && isAwake.compareAndSet(false, true)) {
      thread.execute(this::serveAll);
    }
  }

  /** Ends all polls, and later ones as soon as they start. */
  void leave() {
    isLeaving = true;
    polls.forEach(this::end);
  }

  private void begin(HttpCall call, Caller caller, KeysRequest request) {
    Tree tree = StoreView.read(member, this::refresh);
    caller.checkRead(member.access());
    long from = request.waitIndex() == 0 ? tree.index() + 1 : request.waitIndex();
    if (from < tree.firstIndex()) {
      throw new V2Exception(
          V2Error.INDEX_CLEARED,
          "the requested history has been cleared [" + tree.firstIndex() + "/" + from + "]",
          tree.index());
    }
    if (polls.size() >= POLLS_MAX) {
      String text = EtcdError.REQUEST_TOO_MANY_REQUESTS.message();
      throw new V2Exception(
          V2Error.INTERNAL, text + ": a member serves at most " + POLLS_MAX + " long polls");
    }
    Poll poll = new Poll(call, caller, request, from);
    call.begin(Replies.JSON, replies.headers(tree.index()));
    polls.add(poll);
    wake(); // Before onAbandoned, so that a half-closed client still receives a past event.
    call.onAbandoned(() -> thread.execute(() -> end(poll)));
  }

  private void serveAll() {
    isAwake.set(false);
    try {
      var _ =
          StoreView.read(
              member,
              view -> {
                Tree tree = refresh(view);
                polls.forEach(poll -> serve(poll, tree));
                return tree;
              });
    } catch (RuntimeException e) {
      log.warn("v2 long polls ended: reason={}", e.toString());
      polls.forEach(this::end);
    }
  }

  private Tree refresh(StoreView view) {
    Tree tree = new Tree(view);
    long created = view.createRevision(Layout.INDEX);
    if (tree.index() < knownIndex || (treeRevision != 0 && treeRevision != created)) {
      // A v3 client has deleted the tree. A new one uses the same indexes again.
      polls.forEach(this::end);
      window.clear();
      knownIndex = 0;
      sentIndex = 0;
    }
    treeRevision = created;
    window.headMap(tree.firstIndex()).clear();
    for (long index = Math.max(knownIndex + 1, tree.firstIndex()); index <= tree.index(); index++) {
      Change change = tree.change(index);
      if (change != null) {
        window.put(index, change.scope());
      }
      knownIndex = index;
    }
    return tree;
  }

  private void serve(Poll poll, Tree tree) {
    if (isLeaving || poll.nextIndex < tree.firstIndex() || !mayRead(poll.caller)) {
      end(poll);
    } else if (poll.burstChars < BURST_CHARS && poll.nextIndex <= tree.index()) {
      sendEvents(poll, tree);
    }
  }

  private void sendEvents(Poll poll, Tree tree) {
    for (Map.Entry<Long, Change.Scope> event : window.tailMap(poll.nextIndex).entrySet()) {
      if (event.getValue().reaches(poll.request.path(), poll.request.has("recursive"))) {
        String text = text(tree, event.getKey());
        poll.call.send(text);
        poll.nextIndex = event.getKey() + 1;
        poll.burstChars += text.length();
        if (!poll.request.has("stream")) {
          end(poll);
          return;
        }
        if (poll.burstChars >= BURST_CHARS) {
          awaitClient(poll);
          return;
        }
      }
    }
    poll.nextIndex = tree.index() + 1;
  }

  private void awaitClient(Poll poll) {
    poll.call.whenWritable(() ->
        thread.execute(() -> {
          poll.burstChars = 0;
          wake();
        }));
  }

  private String text(Tree tree, long index) {
    if (index != sentIndex) {
      Change change = tree.change(index);
      sentText = change == null ? "" : change.json() + "\n";
      sentIndex = index;
    }
    return sentText;
  }

  private boolean mayRead(Caller caller) {
    try {
      caller.checkRead(member.access());
      return true;
    } catch (RefusedException e) {
      return false;
    }
  }

  /** Any thread. */
  private void end(Poll poll) {
    if (polls.remove(poll)) {
      poll.call.end();
    }
  }
}
