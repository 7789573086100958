package demo;

import io.cornerstone.client.Client;
import io.cornerstone.spring.CurrentHold;
import io.cornerstone.spring.UnderLock;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.time.Instant;
import org.slf4j.LoggerFactory;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** An application with Security, Data JPA, Kafka, Batch and OpenFeign. It calls no broker. */
@EnableAutoConfiguration
@Import(Common.Bookings.class)
@EnableFeignClients(clients = Common.Self.class)
public class Common {
  /** Gson could not write the time, so this also shows that Jackson is still the mapper. */
  public record Receipt(long token, Instant at) {}

  @Entity(name = "Booking")
  public static class Booking {
    @Id long token;
  }

  @FeignClient("demo")
  public interface Self {
    @GetMapping("/book")
    Receipt book(@RequestHeader("Authorization") String login);
  }

  @RestController
  static class Bookings {
    private final EntityManager entities;

    Bookings(EntityManager entities) {
      this.entities = entities;
    }

    @GetMapping("/book")
    @UnderLock("bookings")
    @Transactional
    public Receipt book() {
      Booking booking = new Booking();
      booking.token = CurrentHold.get("bookings").fencingToken();
      entities.persist(booking);
      return new Receipt(booking.token, Instant.now());
    }
  }

  public static void main(String[] arguments) throws Exception {
    Checks.run(
        Common.class,
        Common::check,
        "spring.security.user.password=demo",
        "spring.config.import=optional:cornerstone:config/");
  }

  private static void check(ApplicationContext context) throws Exception {
    for (Class<?> type : new Class<?>[] {KafkaTemplate.class, JobRepository.class}) {
      Checks.require(
          "there is a " + type.getSimpleName(), context.getBeanNamesForType(type).length == 1);
    }

    var keys = context.getBean(Client.class).kv();
    keys.put("config/spring.datasource.hikari.maximum-pool-size", "5").join();
    keys.put("config/logging.level.demo", "trace").join();
    Checks.await(
        "changes apply beside a started pool", LoggerFactory.getLogger("demo")::isTraceEnabled);

    Checks.await(
        "the application finds itself",
        () -> context.getBean(LoadBalancerClient.class).choose("demo") != null);
    Receipt receipt =
        context
            .getBean(Self.class)
            .book("Basic " + HttpHeaders.encodeBasicAuth("user", "demo", null));
    Checks.require(
        "a request through Feign commits under the lock",
        context.getBean(EntityManager.class).find(Booking.class, receipt.token()) != null);
  }
}
