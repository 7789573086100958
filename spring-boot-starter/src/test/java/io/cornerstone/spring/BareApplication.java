package io.cornerstone.spring;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.ResourceLoader;

/** Uses the starter with whatever libraries its class loader has. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(BareApplication.Work.class)
public class BareApplication {
  public record Item(String text) {}

  static class Work {
    private final CompletableFuture<Item> received = new CompletableFuture<>();

    @QueueListener("items")
    @UnderLock("items/#{#item.text()}")
    public void receive(Item item) {
      received.complete(item);
    }

    public Item received() throws Exception {
      return received.get(30, TimeUnit.SECONDS);
    }
  }

  /** Passes an item through a queue and a lock, and returns the types of all beans. */
  public static List<String> run(String[] arguments) throws Exception {
    // Otherwise Boot would look for some of its factories with the class loader of spring-core.
    ResourceLoader resources = new DefaultResourceLoader(BareApplication.class.getClassLoader());
    SpringApplication application = new SpringApplication(resources, BareApplication.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setRegisterShutdownHook(false);
    try (ConfigurableApplicationContext context = application.run(arguments)) {
      Codec<Item> codec = context.getBean(JsonCodecs.class).of(Item.class);
      context.getBean(Coordinator.class).queue("items", codec).put(new Item("a"));
      if (!context.getBean(Work.class).received().equals(new Item("a"))) {
        throw new AssertionError("the item has changed");
      }
      return Stream.of(context.getBeanDefinitionNames())
          .filter(name -> name.startsWith("cornerstone"))
          .map(name -> name + ": " + context.getBean(name).getClass().getName())
          .toList();
    }
  }
}
