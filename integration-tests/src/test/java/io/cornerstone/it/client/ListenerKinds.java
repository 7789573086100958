package io.cornerstone.it.client;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.CoordinatedTopic;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.GroupListener;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.session.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** The kinds of listeners that can have a backlog, for {@link ClosedListenerIT}. */
final class ListenerKinds {
  /** What one test listens to. */
  record Subject(Client client, Coordinator coordinator, String name) {
    Watch watch() {
      return client.watch().key(name).from(1);
    }

    Session session() {
      return Session.open(client).join();
    }
  }

  /** Adds a listener that runs a task in each call, except the one that reports its end. */
  interface Listen {
    AutoCloseable start(Subject subject, Runnable call) throws Exception;
  }

  /** Makes a change that the listener is called for. */
  interface Change {
    void make(Subject subject, String value) throws Exception;
  }

  record Kind(String name, Change change, Listen listen) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static final Change PUT = (s, value) -> s.client().kv().put(s.name(), value).join();
  private static final Change JOIN =
      (s, value) -> s.coordinator().group(s.name()).join(Bytes.of(value));
  private static final Change REGISTER = (s, value) -> service(s).register(value);
  private static final Change ELECT =
      (s, value) -> {
        s.client().kv().delete(KeyRange.prefix(s.name() + "/")).join();
        s.client().electionService().campaign(s.name(), s.session().leaseId(), value).join();
      };

  private ListenerKinds() {}

  static Stream<Kind> ofClient() {
    return Stream.of(
        new Kind("Watch.listen(Consumer)", PUT, (s, call) -> s.watch().listen(e -> call.run())),
        new Kind(
            "Watch.listen(WatchListener)", PUT, (s, call) -> s.watch().listen(new Batches(call))),
        new Kind(
            "a resyncing Consumer",
            PUT,
            (s, call) -> s.watch().resyncAfterCompaction().listen(e -> call.run())),
        new Kind(
            "a resyncing WatchListener",
            PUT,
            (s, call) -> s.watch().resyncAfterCompaction().listen(new Batches(call))),
        new Kind(
            "a Consumer in a namespace",
            PUT,
            (s, call) ->
                Namespace.of(s.client(), s.name().substring(0, 1))
                    .watch()
                    .key(s.name().substring(1))
                    .from(1)
                    .listen(e -> call.run())),
        new Kind("Watch.publish", PUT, (s, call) -> subscribe(s.watch().publish(), call)),
        new Kind(
            "ElectionService.observe",
            ELECT,
            (s, call) -> {
              Future<?> observing =
                  s.client().electionService().observe(s.name(), leader -> call.run());
              return () -> observing.cancel(false);
            }));
  }

  static Stream<Kind> ofRecipes() {
    return Stream.of(
        new Kind(
            "Topic.subscribe",
            PUT,
            (s, call) -> topic(s).async().subscribe((message, at) -> call.run())),
        new Kind(
            "Topic.subscribeFrom",
            PUT,
            (s, call) -> topic(s).async().subscribeFrom(1, (message, at) -> call.run())),
        new Kind(
            "Group.follow",
            JOIN,
            (s, call) -> new Group(s.client(), s.name()).follow(new Members(call))),
        new Kind(
            "Election.observe",
            ELECT,
            (s, call) -> new Election(s.client(), s.name()).observe(leader -> call.run())),
        new Kind(
            "LiveConfig.listen",
            PUT,
            (s, call) ->
                LiveConfig.open(s.client(), s.name(), Codec.UTF8)
                    .ready()
                    .join()
                    .listen(value -> call.run())),
        new Kind(
            "ServiceView.listen",
            REGISTER,
            (s, call) -> {
              ServiceView<String> view = service(s).async().discover();
              view.ready().join();
              return view.listen(instances -> call.run());
            }));
  }

  static Stream<Kind> ofCoordinator() {
    return Stream.of(
        new Kind(
            "CoordinatedTopic.onMessage",
            PUT,
            (s, call) -> topic(s).onMessage(message -> call.run())),
        new Kind(
            "CoordinatedGroup.onChange",
            JOIN,
            (s, call) -> s.coordinator().group(s.name()).onChange(new Members(call))),
        new Kind(
            "Coordinator.onLeaderChange",
            ELECT,
            (s, call) -> s.coordinator().onLeaderChange(s.name(), leader -> call.run())),
        new Kind(
            "CoordinatedConfig.onChange",
            PUT,
            (s, call) -> config(s).onChange(value -> call.run())),
        new Kind(
            "CoordinatedConfig.follow", PUT, (s, call) -> config(s).follow(value -> call.run())),
        new Kind(
            "CoordinatedService.onChange",
            REGISTER,
            (s, call) -> service(s).onChange(all -> call.run())),
        new Kind(
            "CoordinatedService.follow",
            REGISTER,
            (s, call) -> service(s).follow(all -> call.run())));
  }

  /** These deliver their backlog after the close. */
  static Stream<Kind> draining() {
    return Stream.of(
        new Kind(
            "Client.close",
            PUT,
            (s, call) -> {
              Client own = Client.connect(s.client().config());
              own.watch().key(s.name()).from(1).listen(e -> call.run());
              return own;
            }),
        new Kind("Cache.listen", PUT, (s, call) -> cache(s).listen(changes -> call.run())),
        new Kind(
            "Cache.close",
            PUT,
            (s, call) -> {
              Cache<String> cache = cache(s);
              Registration _ = cache.listen(changes -> call.run());
              return cache;
            }),
        new Kind(
            "Client.observe",
            (s, value) -> s.watch().listen(e -> {}).created().join(),
            (s, call) ->
                s.client()
                    .observe(
                        new ClientObserver() {
                          @Override
                          public void watcherStarted() {
                            call.run();
                          }
                        })));
  }

  private static Cache<String> cache(Subject s) {
    return Cache.open(s.client(), s.name(), Codec.UTF8).ready().join();
  }

  private static CoordinatedTopic<String> topic(Subject s) {
    return s.coordinator().topic(s.name(), Codec.UTF8);
  }

  private static CoordinatedConfig<String> config(Subject s) throws InterruptedException {
    return s.coordinator().config(s.name(), Codec.UTF8, "");
  }

  private static CoordinatedService<String> service(Subject s) throws InterruptedException {
    return s.coordinator().service(s.name(), Codec.UTF8);
  }

  static AutoCloseable subscribe(Flow.Publisher<?> publisher, Runnable call) {
    CompletableFuture<Flow.Subscription> subscribed = new CompletableFuture<>();
    publisher.subscribe(
        new Flow.Subscriber<Object>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            subscribed.complete(subscription);
            subscription.request(Long.MAX_VALUE);
          }

          @Override
          public void onNext(Object item) {
            call.run();
          }

          @Override
          public void onError(Throwable failure) {}

          @Override
          public void onComplete() {}
        });
    return () -> subscribed.join().cancel();
  }

  private record Batches(Runnable call) implements WatchListener {
    @Override
    public void onEvents(WatchBatch batch) {
      call.run();
    }

    @Override
    public void onClosed(WatchEnd end) {}
  }

  private record Members(Runnable call) implements GroupListener {
    @Override
    public void onJoined(GroupMember member) {
      call.run();
    }

    @Override
    public void onMembers(List<GroupMember> members) {
      call.run();
    }
  }
}
