package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheListener;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.stm.BlockingTransaction;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmPlan;
import io.cornerstone.client.stm.StmResult;
import io.cornerstone.client.stm.Transaction;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.protocol.EtcdError;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Calls every public method and constructor of the public packages, with null for one parameter at
 * a time. All must throw a {@link NullPointerException} that names the parameter.
 */
class NullArgumentsTest {
  /** Interfaces that users implement. The client calls their methods, and never passes null. */
  private static final Set<Class<?>> IMPLEMENTED_BY_USERS =
      Set.of(
          CacheListener.class,
          CallObserver.class,
          ClientObserver.class,
          Codec.class,
          Codec.CheckedDecoder.class,
          Codec.CheckedEncoder.class,
          KeepAlive.Listener.class,
          Stm.Body.class,
          WatchListener.class);

  /** Records with the {@code result} of a transaction's body, which may be null. */
  private static final Set<Class<?>> WITH_RESULT_OF_BODY =
      Set.of(StmPlan.class, StmResult.Committed.class);

  /** Needs no server: a null must be refused before a request is sent. */
  private final Client client = Client.connect("http://127.0.0.1:1");

  private final Client prefixed = Client.connect(client.config().withKeyPrefix("x/"));

  private final Cache<String> cache = Cache.open(client, "x", Codec.UTF8);
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final Samples samples = new Samples(objects());

  @AfterEach
  void close() {
    ended.complete(true);
    cache.close();
    prefixed.close();
    client.close();
  }

  @Test
  void refusesNullArgumentsByTheNameOfTheParameter() {
    List<String> wrong = new ArrayList<>();
    int checked = 0;
    for (Executable executable : (Iterable<Executable>) executables()::iterator) {
      Parameter[] parameters = executable.getParameters();
      for (int i = 0; i < parameters.length; i++) {
        if (!mayBeNull(executable, parameters[i])) {
          checked++;
          check(executable, i, wrong);
        }
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(checked).isGreaterThan(300);
  }

  private static Stream<Executable> executables() {
    return Stream.concat(PublicApi.types().stream(), Stream.of(EtcdError.class))
        .flatMap(type ->
            Stream.concat(
                Stream.of(type.getConstructors()),
                Stream.of(type.getDeclaredMethods()).filter(m -> isChecked(type, m))));
  }

  private static boolean isChecked(Class<?> type, Method method) {
    boolean isGenerated = type.isEnum() && method.getName().equals("valueOf");
    return Modifier.isPublic(method.getModifiers())
        && !method.isSynthetic()
        && !method.getName().equals("equals")
        && !isGenerated
        && (Modifier.isStatic(method.getModifiers())
            || IMPLEMENTED_BY_USERS.stream().noneMatch(user -> user.isAssignableFrom(type)));
  }

  private static boolean mayBeNull(Executable executable, Parameter parameter) {
    return parameter.getType().isPrimitive()
        || parameter.getAnnotatedType().isAnnotationPresent(Nullable.class)
        || (WITH_RESULT_OF_BODY.contains(executable.getDeclaringClass())
            && parameter.getName().equals("result"));
  }

  private void check(Executable executable, int index, List<String> wrong) {
    String name = executable.getParameters()[index].getName();
    @Nullable Object[] arguments =
        Stream.of(executable.getParameterTypes()).map(samples::of).toArray();
    arguments[index] = null;
    for (Object receiver : receivers(executable)) {
      String outcome = outcome(executable, receiver, arguments);
      if (!outcome.equals("java.lang.NullPointerException: " + name)) {
        wrong.add(executable + ", " + name + " of " + receiver.getClass() + ": " + outcome);
      }
    }
  }

  /** The objects to call. Constructors and static methods ignore the receiver. */
  private List<Object> receivers(Executable executable) {
    boolean needsNone =
        executable instanceof Constructor || Modifier.isStatic(executable.getModifiers());
    return needsNone ? List.of("") : samples.all(executable.getDeclaringClass());
  }

  private static String outcome(
      Executable executable, Object receiver, @Nullable Object[] arguments) {
    try {
      Object result =
          executable instanceof Method method
              ? method.invoke(receiver, arguments)
              : ((Constructor<?>) executable).newInstance(arguments);
      return "accepted with " + result;
    } catch (InvocationTargetException e) {
      return String.valueOf(e.getCause());
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      throw new AssertionError(executable + " with " + Arrays.toString(arguments), e);
    }
  }

  /** An object of each implementation of the client's interfaces. */
  private List<Object> objects() {
    List<Object> objects = new ArrayList<>();
    for (Keyspace keyspace :
        List.of(client, Namespace.of(client, "x"), RevisionGuard.ordered(client))) {
      objects.addAll(
          List.of(keyspace, keyspace.kv(), keyspace.txn(), keyspace.watch(), keyspace.leases()));
    }
    objects.addAll(List.of(prefixed.txn(), prefixed.lockService(), prefixed.electionService()));
    objects.addAll(
        List.of(
            client.cluster(),
            client.maintenance(),
            client.auth(),
            client.lockService(),
            client.electionService(),
            cache,
            Stm.of(client),
            transaction(),
            blockingTransaction(),
            String.class,
            new com.fasterxml.jackson.databind.ObjectMapper(),
            new com.fasterxml.jackson.core.type.TypeReference<String>() {},
            new tools.jackson.databind.ObjectMapper(),
            new tools.jackson.core.type.TypeReference<String>() {},
            new Gson(),
            TypeToken.get(String.class),
            new SimpleMeterRegistry()));
    return objects;
  }

  /** A transaction whose body never ends. */
  private Transaction transaction() {
    CompletableFuture<Transaction> started = new CompletableFuture<>();
    CompletableFuture<StmResult<Object>> _ =
        Stm.of(client)
            .run(transaction -> {
              started.complete(transaction);
              return new CompletableFuture<>();
            });
    return started.orTimeout(10, TimeUnit.SECONDS).join();
  }

  /** A transaction whose body lasts as long as the test. */
  private BlockingTransaction blockingTransaction() {
    CompletableFuture<BlockingTransaction> started = new CompletableFuture<>();
    Callable<Boolean> call = () -> Stm.of(client).call(tx -> started.complete(tx) && ended.join());
    new Thread(new FutureTask<>(call)).start();
    return started.orTimeout(10, TimeUnit.SECONDS).join();
  }
}
