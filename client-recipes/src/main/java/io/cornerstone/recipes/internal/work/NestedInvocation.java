package io.cornerstone.recipes.internal.work;

import io.cornerstone.recipes.WorkInterceptor;
import java.util.Optional;

/** The outer of two interceptors gets this invocation, which wraps the work in the inner one. */
record NestedInvocation(WorkInterceptor inner, WorkInterceptor.Invocation work)
    implements WorkInterceptor.Invocation {
  @Override
  public void proceed() throws Exception {
    inner.intercept(work);
  }

  @Override
  public String kind() {
    return work.kind();
  }

  @Override
  public String name() {
    return work.name();
  }

  @Override
  public int attempt() {
    return work.attempt();
  }

  @Override
  public Optional<String> traceParent() {
    return work.traceParent();
  }

  @Override
  public boolean isCutOff() {
    return work.isCutOff();
  }

  @Override
  public String toString() {
    return work.toString();
  }
}
