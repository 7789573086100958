package io.cornerstone.spring;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.cornerstone.client.txn.Op;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** An application for a JVM of its own. It has a listener, and no web server to keep it alive. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(ProcessApplication.Zoo.class)
public class ProcessApplication {
  /** The mapper finds the class of such a payload through the context class loader. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
  public interface Animal {}

  public record Cat(String name) implements Animal {}

  public static class Zoo {
    private final Environment environment;

    public Zoo(Environment environment) {
      this.environment = environment;
    }

    @QueueListener(value = "animals", deliveriesMax = "1")
    @UnderLock("zoo")
    public void receive(Animal animal) throws InterruptedException {
      String loader = animal.getClass().getClassLoader().getClass().getSimpleName();
      CurrentHold.get().write(Op.put("seen", environment.getProperty("greeting") + " " + loader));
    }
  }

  public static void main(String[] arguments) {
    SpringApplication.run(ProcessApplication.class, arguments);
  }
}
