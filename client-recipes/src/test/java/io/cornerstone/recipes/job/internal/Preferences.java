package io.cornerstone.recipes.job.internal;

import io.cornerstone.client.lease.LeaseId;
import java.util.List;

/** Lets the tests of other packages ask {@link Preference}. */
public final class Preferences {
  private Preferences() {}

  /** Returns the index of the instance that starts a job at once. */
  public static int of(String job, List<LeaseId> instances) {
    return instances.indexOf(Preference.byHash(job, instances).get(0));
  }
}
