package io.cornerstone.recipes.internal.work;

import io.cornerstone.recipes.WorkInterceptor;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Combines two interceptors into one. */
public record NestedInterceptor(WorkInterceptor outer, WorkInterceptor inner)
    implements WorkInterceptor {
  @Override
  public void intercept(Invocation work) throws Exception {
    outer.intercept(new NestedInvocation(inner, work));
  }

  @Override
  public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
    Optional<String> ofOuter = outer.onPut(queue, ended);
    Optional<String> ofInner = inner.onPut(queue, ended);
    return ofOuter.or(() -> ofInner);
  }
}
