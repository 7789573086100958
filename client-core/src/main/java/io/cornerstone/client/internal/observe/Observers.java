package io.cornerstone.client.internal.observe;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.CallOutcome;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.internal.environment.ListenerCalls;
import io.cornerstone.internal.text.Log;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import jdk.jfr.FlightRecorder;

/**
 * All observers of one client. JDK Flight Recorder events are written at once, on the current
 * thread. User observers run on the callback executor, each with a queue of its own.
 */
public final class Observers {
  private static final Log LOG = Log.of(Observers.class);

  /**
   * Runtime images without the module {@code jdk.jfr} lack the classes that {@link Recorder} needs.
   */
  private static final boolean HAS_RECORDER = ModuleLayer.boot().findModule("jdk.jfr").isPresent();

  private static final ClientObserver NO_RECORDER = new ClientObserver() {};

  /** A dropped event leaves a gauge wrong, so the bound is far above any burst. */
  private static final int WAITING_MAX = 250_000;

  private final ClientObserver recorder = HAS_RECORDER ? new Recorder() : NO_RECORDER;
  private final List<User<ClientObserver>> users = new CopyOnWriteArrayList<>();
  private final RecipeRecording recipeRecorder = HAS_RECORDER ? new RecipeRecorder() : () -> false;
  private final List<User<RecipeObserver>> recipeUsers = new CopyOnWriteArrayList<>();
  private final Optional<RecipeObserver> ofRecipes = Optional.of(new OfRecipes());
  private final Executor callbacks;

  private record User<O>(O observer, Executor calls) {
    void tell(Consumer<O> what) {
      calls.execute(() -> what.accept(observer));
    }
  }

  public Observers(Executor callbacks) {
    this.callbacks = callbacks;
  }

  /** Adds an observer. Closing the result removes it. */
  public Registration add(ClientObserver observer) {
    Executor calls = new ListenerCalls(callbacks, WAITING_MAX, LOG, "an observer");
    User<ClientObserver> user = new User<>(observer, calls);
    users.add(user);
    if (!(observer instanceof RecipeObserver alsoOfRecipes)) {
      return () -> users.remove(user);
    }
    User<RecipeObserver> recipeUser = new User<>(alsoOfRecipes, calls);
    recipeUsers.add(recipeUser);
    return () -> {
      users.remove(user);
      recipeUsers.remove(recipeUser);
    };
  }

  /**
   * Reports the start of a call. Returns {@link CallObserver#NONE} if no observer needs its end.
   */
  public CallObserver callStarted(String method) {
    CallObserver recorded = recorder().callStarted(method);
    if (users.isEmpty()) {
      return recorded;
    }
    List<CallObserver> all = new ArrayList<>();
    all.add(recorded);
    for (User<ClientObserver> user : users) {
      try {
        all.add(user.observer().callStarted(method));
      } catch (Throwable e) {
        LOG.error("an observer threw an exception at the start of a call", e);
      }
    }
    return outcome -> all.forEach(one -> end(one, outcome));
  }

  /** As {@link #callStarted}, for a call of the client loop, which must run no code of the user. */
  public CallObserver ownCallStarted(String method) {
    CallObserver all = recorder().callStarted(method);
    for (User<ClientObserver> user : users) {
      AtomicReference<CallObserver> started = new AtomicReference<>(CallObserver.NONE);
      user.tell(observer -> started.set(observer.callStarted(method)));
      CallObserver earlier = all;
      all =
          outcome -> {
            earlier.ended(outcome);
            user.calls().execute(() -> requireNonNull(started.get()).ended(outcome));
          };
    }
    return all;
  }

  private static void end(CallObserver one, CallOutcome outcome) {
    try {
      one.ended(outcome);
    } catch (Throwable e) {
      LOG.error("an observer threw an exception at the end of a call", e);
    }
  }

  /** Reports an event to all observers. */
  public void report(Consumer<ClientObserver> what) {
    what.accept(recorder());
    for (User<ClientObserver> user : users) {
      user.tell(what);
    }
  }

  /** The observers of recipes as one; empty while there is none, and no recording. */
  public Optional<RecipeObserver> ofRecipes() {
    return recipeUsers.isEmpty() && !(mayRecord() && recipeRecorder.isOn())
        ? Optional.empty()
        : ofRecipes;
  }

  private ClientObserver recorder() {
    return mayRecord() ? recorder : NO_RECORDER;
  }

  /** The first use of an event class generates code, which can wait for the first recording. */
  private static boolean mayRecord() {
    return HAS_RECORDER && FlightRecorder.isInitialized();
  }

  /** Stands between this class and the module {@code jdk.jfr}. */
  interface RecipeRecording extends RecipeObserver {
    boolean isOn();
  }

  private final class OfRecipes implements RecipeObserver {
    @Override
    public void waitEnded(String kind, String name, Duration waited, String outcome) {
      tell(one -> one.waitEnded(kind, name, waited, outcome));
    }

    @Override
    public void candidateEntered(String election) {
      tell(one -> one.candidateEntered(election));
    }

    @Override
    public void candidateLeft(String election) {
      tell(one -> one.candidateLeft(election));
    }

    @Override
    public void campaignStarted(String election) {
      tell(one -> one.campaignStarted(election));
    }

    @Override
    public void holdBegan(String kind, String name) {
      tell(one -> one.holdBegan(kind, name));
    }

    @Override
    public void holdEnded(String kind, String name, Duration held, Optional<String> lossCause) {
      tell(one -> one.holdEnded(kind, name, held, lossCause));
    }

    @Override
    public void leaderChanged(String election) {
      tell(one -> one.leaderChanged(election));
    }

    @Override
    public void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {
      tell(one -> one.handlerEnded(kind, name, took, hasFailed));
    }

    @Override
    public void handlerCutOff(String kind, String name, Duration took) {
      tell(one -> one.handlerCutOff(kind, name, took));
    }

    @Override
    public void queueMeasured(String name, QueueDepth depth) {
      tell(one -> one.queueMeasured(name, depth));
    }

    @Override
    public void backlogMeasured(String name, Duration longestWait) {
      tell(one -> one.backlogMeasured(name, longestWait));
    }

    @Override
    public void jobMeasured(String name, Duration sinceSuccess) {
      tell(one -> one.jobMeasured(name, sinceSuccess));
    }

    @Override
    public void jobDelayMeasured(String name, Duration overdue) {
      tell(one -> one.jobDelayMeasured(name, overdue));
    }

    private void tell(Consumer<RecipeObserver> what) {
      if (mayRecord()) {
        what.accept(recipeRecorder);
      }
      for (User<RecipeObserver> user : recipeUsers) {
        user.tell(what);
      }
    }
  }
}
