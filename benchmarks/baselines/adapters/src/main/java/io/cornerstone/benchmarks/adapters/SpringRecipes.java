package io.cornerstone.benchmarks.adapters;

import io.cornerstone.benchmarks.recipes.CornerstoneRecipes;
import io.cornerstone.benchmarks.recipes.RecipeLoad;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.JsonCodecs;
import io.cornerstone.spring.QueueListener;
import io.cornerstone.spring.UnderLock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.type.AnnotationMetadata;

/** Takes locks with {@link UnderLock}, and consumes items with {@link QueueListener}. */
public final class SpringRecipes extends CornerstoneRecipes {
  private final String endpoint;
  private final Locked locked;
  private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();

  private SpringRecipes(String endpoint, AnnotationConfigApplicationContext context) {
    super(context.getBean(Coordinator.class));
    this.endpoint = endpoint;
    this.locked = context.getBean(Locked.class);
    contexts.add(context);
  }

  /** Runs the load for the comparison. */
  public static void main(String[] arguments) {
    RecipeLoad.serve(endpoint ->
        new SpringRecipes(endpoint, start(endpoint, "", beans -> beans.register(Locked.class))));
  }

  private static AnnotationConfigApplicationContext start(
      String endpoint, String queue, Consumer<AnnotationConfigApplicationContext> beans) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    Map<String, Object> properties = Map.of("cornerstone.endpoints", endpoint, "queue", queue);
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("load", properties));
    context.register(Starter.class);
    beans.accept(context);
    context.refresh();
    return context;
  }

  @Override
  public Step lock(String name) {
    return () -> locked.run(name);
  }

  /** The payload of a listener is JSON. */
  @Override
  public Step producer(String name) {
    AnnotationConfigApplicationContext beans = contexts.get(0);
    CoordinatedQueue<String> queue =
        beans
            .getBean(Coordinator.class)
            .queue(name, beans.getBean(JsonCodecs.class).of(String.class));
    return () -> queue.put("");
  }

  /** A listener starts with its context, so it gets one of its own. */
  @Override
  public void consume(String name, Runnable onItem) {
    contexts.add(
        start(
            endpoint, name, beans -> beans.registerBean(Handler.class, () -> new Handler(onItem))));
  }

  @Override
  public void close() {
    contexts.forEach(AnnotationConfigApplicationContext::close);
  }

  @Import(AutoConfigurations.class)
  static class Starter {}

  /** Names them, since a shaded jar keeps only one of Boot's lists of auto-configurations. */
  static class AutoConfigurations implements DeferredImportSelector {
    @Override
    public String[] selectImports(AnnotationMetadata importing) {
      return new String[] {
        AopAutoConfiguration.class.getName(),
        CornerstoneAutoConfiguration.class.getName(),
        "io.cornerstone.spring.internal.methods.MethodsAutoConfiguration"
      };
    }
  }

  /** A bean whose method does nothing under a lock. */
  public static class Locked {
    @UnderLock("#{#p0}")
    public void run(String name) {}
  }

  /** A bean that handles the items of the queue in the property {@code queue}. */
  public static class Handler {
    private final Runnable onItem;

    Handler(Runnable onItem) {
      this.onItem = onItem;
    }

    @QueueListener("${queue}")
    public void handle(String item) {
      onItem.run();
    }
  }
}
