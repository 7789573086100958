package io.cornerstone.spring.cloud;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Looks up at each subscription, and never blocks. */
final class ReactiveClusterDiscoveryClient implements ReactiveDiscoveryClient {
  private final ServiceViews views;

  ReactiveClusterDiscoveryClient(ServiceViews views) {
    this.views = views;
  }

  @Override
  public String description() {
    return ServiceViews.DESCRIPTION;
  }

  @Override
  public Flux<ServiceInstance> getInstances(String serviceId) {
    return elements(() -> views.instances(serviceId));
  }

  @Override
  public Flux<String> getServices() {
    return elements(views::names);
  }

  /** Subscribers leave the threads of the client and of its timers. */
  private static <T> Flux<T> elements(Supplier<CompletableFuture<List<T>>> lookup) {
    return Mono.fromFuture(lookup).publishOn(Schedulers.parallel()).flatMapIterable(all -> all);
  }
}
