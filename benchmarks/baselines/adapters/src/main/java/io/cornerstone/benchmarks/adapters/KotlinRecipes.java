package io.cornerstone.benchmarks.adapters;

import io.cornerstone.benchmarks.recipes.CornerstoneRecipes;
import io.cornerstone.benchmarks.recipes.RecipeLoad;
import io.cornerstone.kotlin.LocksKt;
import io.cornerstone.recipes.CoordinatedAccess;
import kotlin.Unit;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.BuildersKt;

/**
 * Takes locks and permits with Kotlin's {@code withLock}, or with {@code withLockSuspending} in a
 * {@code runBlocking}. It calls the compiled functions, so the benchmarks need no Kotlin compiler.
 */
public final class KotlinRecipes extends CornerstoneRecipes {
  private final boolean suspends;

  private KotlinRecipes(String endpoint, boolean suspends) {
    super(endpoint);
    this.suspends = suspends;
  }

  /** Runs the load for the comparison; the argument is the name of the contestant. */
  public static void main(String[] arguments) {
    RecipeLoad.serve(endpoint -> new KotlinRecipes(endpoint, arguments[0].equals("coroutines")));
  }

  @Override
  protected Step hold(CoordinatedAccess access) {
    if (!suspends) {
      return () -> LocksKt.withLock(access, TIMEOUT, hold -> Unit.INSTANCE);
    }
    return () ->
        BuildersKt.<Unit>runBlocking(
            EmptyCoroutineContext.INSTANCE,
            (scope, caller) ->
                LocksKt.<Unit>withLockSuspending(
                    access, TIMEOUT, (inner, hold, next) -> Unit.INSTANCE, caller));
  }
}
