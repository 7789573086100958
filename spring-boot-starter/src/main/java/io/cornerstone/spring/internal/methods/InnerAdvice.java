package io.cornerstone.spring.internal.methods;

import io.cornerstone.internal.text.Log;
import io.cornerstone.spring.UnderLock;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.aop.Advisor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/** Warns of retries and caches that run inside the lock of their own method. */
final class InnerAdvice {
  private static final Log LOG = Log.of(InnerAdvice.class);

  private static final String CACHE_ADVISOR =
      "org.springframework.cache.config.internalCacheAdvisor";

  /** Spring 7 has a {@code @Retryable} of its own, which is always outside. */
  private static final String RETRY_PACKAGE = "org.springframework.retry.annotation.";

  private InnerAdvice() {}

  static void warn(Method method, Class<?> beanType, ListableBeanFactory beans, Ordered guard) {
    MergedAnnotations own =
        MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
    if (!own.isPresent(UnderLock.class)) {
      return;
    }
    List<MergedAnnotations> places =
        List.of(
            own, MergedAnnotations.from(beanType, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY));
    String place = ClassUtils.getQualifiedMethodName(method);
    if (places.stream().anyMatch(each -> each.isPresent(RETRY_PACKAGE + "Retryable"))
        && retriesInside(beans, guard)) {
      LOG.warn(
          "@Retryable on {} runs inside the lock: a LockTimeoutException is never retried, and the"
              + " lock stays held between the attempts. To take the lock for each attempt, write"
              + " @EnableRetry(order = {})",
          place,
          Math.min(0, Math.max(guard.getOrder(), Ordered.HIGHEST_PRECEDENCE + 1) - 1));
    }
    if (places.stream().anyMatch(InnerAdvice::readsCache) && beans.containsBean(CACHE_ADVISOR)) {
      LOG.warn(
          "@Cacheable on {} runs inside the lock, so each cache hit takes the lock too. To avoid"
              + " that, move @Cacheable to a method of another bean, which calls this one",
          place);
    }
  }

  private static boolean retriesInside(ListableBeanFactory beans, Ordered guard) {
    return beans.getBeansOfType(Advisor.class, false, false).values().stream()
        .anyMatch(advisor ->
            isOfSpringRetry(advisor)
                && advisor instanceof Ordered retries
                && retries.getOrder() > guard.getOrder());
  }

  private static boolean isOfSpringRetry(Advisor advisor) {
    return Stream.<Class<?>>iterate(advisor.getClass(), Objects::nonNull, Class::getSuperclass)
        .anyMatch(type -> type.getName().startsWith(RETRY_PACKAGE));
  }

  private static boolean readsCache(MergedAnnotations annotations) {
    return annotations.isPresent(Cacheable.class)
        || annotations.stream(Caching.class)
            .anyMatch(all -> all.synthesize().cacheable().length > 0);
  }
}
