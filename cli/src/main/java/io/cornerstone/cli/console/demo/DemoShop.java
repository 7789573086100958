package io.cornerstone.cli.console.demo;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.QueueOptions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Five instances of an imaginary shop, which use each kind of recipe that the console shows. */
final class DemoShop implements AutoCloseable {
  private static final Log LOG = Log.of(DemoShop.class);
  private static final Duration WAIT = Duration.ofMinutes(5);
  private static final QueueOptions ONE_DELIVERY = QueueOptions.DEFAULT.withDeliveriesMax(1);
  private static final int FAILURES_MAX = 8;
  private static final String CONFIG =
      """
      {
        "currency": "EUR",
        "freeShippingFrom": %d,
        "paymentTimeout": "%ds",
        "providers": ["card", "invoice"]
      }\
      """;

  private interface Step {
    void run() throws Exception;
  }

  private final Client client;
  private final List<Coordinator> instances = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong orders = new AtomicLong(4200);
  private final AtomicBoolean hasFetched = new AtomicBoolean();
  private final Set<String> failed = ConcurrentHashMap.newKeySet();

  DemoShop(List<String> endpoints) {
    this.client = Client.connect(endpoints.toArray(String[]::new));
  }

  void start() throws IOException {
    putKeys(client.kv().withTimeout(Duration.ofMinutes(1)));
    try {
      for (int i = 1; i <= 3; i++) {
        startCheckout(instance("checkout-" + i), i);
      }
      for (int i = 1; i <= 2; i++) {
        startMailer(instance("mailer-" + i), i);
      }
      runOnce(instances.get(0).job("exchange-rates"));
      setReminders(instances.get(0).timers("reminders", Codec.UTF8));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (TimeoutException e) {
      throw new IOException("the demonstration's cluster does not answer", e);
    }
  }

  private static void putKeys(Kv kv) {
    kv.put("config/checkout", CONFIG.formatted(50, 10)).join();
    kv.put("config/checkout", CONFIG.formatted(50, 30)).join();
    kv.put("config/checkout", CONFIG.formatted(35, 30)).join();
    kv.put("config/features/gift-cards", "on").join();
    kv.put("config/features/new-search", "off").join();
    kv.put("config/banner", "Free shipping this week").join();
    kv.put(Bytes.of("config/logo.png"), Bytes.fromHex("89504e470d0a1a0a0000000d49484452")).join();
  }

  private Coordinator instance(String name) {
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT
            .withApplicationName("shop")
            .withInstanceName(name)
            .withCloseTimeout(Duration.ofSeconds(1));
    Coordinator instance = Coordinator.of(client, options);
    instances.add(instance);
    return instance;
  }

  private void startCheckout(Coordinator shop, int number) throws InterruptedException {
    shop.service("services/checkout", Codec.UTF8).register("10.0.1." + number + ":8080");
    shop.group("groups/cache").join(Bytes.of("shard " + number));
    shop.lead("leaders/scheduler", hold -> work(hold, 20_000));
    shop.once("migrations/add-gift-cards", hold -> pause(100));
    shop.partitions("tenants", 16, (partition, hold) -> new CountDownLatch(1).await());
    schedule(shop);
    CoordinatedRateLimiter partner =
        shop.rateLimiter("limits/partner-api", 5, Duration.ofSeconds(10));
    repeat(partner::acquire);
    hold(shop.lock("locks/stock-count"), 3000);
    hold(shop.semaphore("permits/payment-gateway", 2), 4000);
    CoordinatedQueue<String> emails = shop.queue("queues/emails", Codec.UTF8, ONE_DELIVERY);
    repeat(() -> {
      long order = orders.incrementAndGet();
      emails.put("confirmation of order " + order);
      client.kv().put("orders/latest", Long.toString(order)).join();
      pause(2000);
    });
  }

  private void schedule(Coordinator shop) {
    shop.schedule(
        "invoices",
        Schedule.cron("0 2 * * MON-FRI", ZoneId.of("Europe/Berlin")),
        run -> pause(5000));
    shop.schedule("expire-carts", Schedule.every(Duration.ofSeconds(15)), run -> pause(4000));
    shop.schedule(
        "exchange-rates", Schedule.cron("30 16 * * *", ZoneId.of("UTC")), this::fetchRates);
  }

  /** Only the first run fails, because each failure is logged to the terminal. */
  private void fetchRates(JobRun run) throws IOException, InterruptedException {
    pause(600);
    if (!hasFetched.getAndSet(true)) {
      IOException failure =
          new IOException("the bank has answered 503 (a part of the demonstration)");
      failure.setStackTrace(new StackTraceElement[0]);
      throw failure;
    }
  }

  /** A job can be requested once an instance has stored it. */
  private static void runOnce(CoordinatedJob job) throws InterruptedException {
    for (int tries = 0; tries < 600 && job.status().isEmpty(); tries++) {
      pause(100);
    }
    job.runNow();
  }

  private void startMailer(Coordinator shop, int number) throws InterruptedException {
    shop.service("services/mailer", Codec.UTF8).register("10.0.2." + number + ":2525");
    hold(shop.lock("locks/nightly-report"), 45_000);
    hold(shop.lock("locks/stock-count"), 2000);
    shop.queue("queues/emails", Codec.UTF8, ONE_DELIVERY).onItem(1, this::send);
    shop.timers("reminders", Codec.UTF8).onDue(1, timer -> pause(3000));
  }

  private static void setReminders(CoordinatedTimers<String> reminders)
      throws InterruptedException, TimeoutException {
    Instant now = InstantSource.system().instant();
    reminders.set("cart-311", Schedule.at(now.plus(Duration.ofMinutes(5))), "your cart is waiting");
    reminders.set("order-4188", Schedule.at(now.plus(Duration.ofHours(70))), "ask for a review");
    reminders.set("stock-alerts", Schedule.every(Duration.ofSeconds(20)), "back in stock");
    reminders.set(
        "tenant-3", Schedule.cron("0 6 * * MON", ZoneId.of("Asia/Tokyo")), "weekly sales report");
  }

  /** Some emails fail the first time, so there are dead letters, and a retry succeeds. */
  private void send(String email) throws IOException, InterruptedException {
    pause(1100);
    if (email.matches(".*[27]") && failed.size() < FAILURES_MAX && failed.add(email)) {
      throw new IOException("the mailbox is full");
    }
  }

  private void hold(CoordinatedAccess access, int millis) {
    repeat(() -> access.run(WAIT, hold -> work(hold, millis)));
  }

  /** Takes about the given time, or less if the holder is asked to release. */
  private static void work(CoordinatedHold hold, int millis) throws InterruptedException {
    CountDownLatch asked = new CountDownLatch(1);
    hold.onReleaseRequested(request -> asked.countDown());
    boolean _ = asked.await(about(millis), TimeUnit.MILLISECONDS);
  }

  private static void pause(int millis) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(about(millis));
  }

  private static int about(int millis) {
    return ThreadLocalRandom.current().nextInt(millis / 2, millis * 3 / 2);
  }

  private void repeat(Step step) {
    threads.execute(() -> {
      while (!threads.isShutdown()) {
        try {
          pause(100);
          step.run();
        } catch (Exception e) {
          LOG.debug("a step of the demonstration has failed", e);
        }
      }
    });
  }

  @Override
  public void close() {
    threads.shutdownNow();
    instances.forEach(Coordinator::close);
    client.close();
  }
}
