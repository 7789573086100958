package io.cornerstone.spring.cloud;

import io.cornerstone.spring.internal.Calls;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Evicts changed services from the load balancer's cache, which would keep them for 35 s. */
final class LoadBalancerCaches {
  private static final String MANAGER =
      "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager";
  private static final String CACHE = "CachingServiceInstanceListSupplierCache";

  /** A lookup that began before a change can fill the cache after the first eviction. */
  private static final List<Duration> REPETITIONS =
      List.of(Duration.ofMillis(100), Duration.ofSeconds(2));

  private final List<Cache> caches;

  LoadBalancerCaches(ApplicationContext context) {
    ClassLoader loader = context.getClassLoader();
    this.caches =
        !ClassUtils.isPresent(MANAGER, loader)
            ? List.of()
            : context.getBeansOfType(ClassUtils.resolveClassName(MANAGER, loader)).values().stream()
                .map(manager -> ((CacheManager) manager).getCache(CACHE))
                .filter(Objects::nonNull)
                .toList();
  }

  void evict(String service) {
    for (Cache cache : caches) {
      cache.evict(service);
      REPETITIONS.forEach(delay -> Calls.after(delay, () -> cache.evict(service)));
    }
  }
}
