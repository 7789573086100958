package io.cornerstone.spring.internal.methods;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The gates of the elections, and their campaigns. A gate may appear after the start: the class of
 * a lazy bean is unknown until then if its factory method returns an interface.
 */
final class Elections {
  @GuardedBy("this")
  private final Map<String, LeaderGate> gates = new HashMap<>();

  @GuardedBy("this")
  private final List<Registration> campaigns = new ArrayList<>();

  /** Null while the context is stopped. */
  @GuardedBy("this")
  private @Nullable BiFunction<String, LeaderGate, Registration> campaigner;

  synchronized LeaderGate gate(String election) {
    LeaderGate gate = gates.get(election);
    if (gate == null) {
      gate = new LeaderGate(System::nanoTime);
      if (campaigner != null) {
        campaigns.add(campaigner.apply(election, gate));
      }
      gates.put(election, gate);
    }
    return gate;
  }

  /** Campaigns for all gates, and for later ones. The function does not block. */
  synchronized void start(BiFunction<String, LeaderGate, Registration> campaigner) {
    this.campaigner = campaigner;
    for (Map.Entry<String, LeaderGate> gate : gates.entrySet()) {
      campaigns.add(campaigner.apply(gate.getKey(), gate.getValue()));
    }
  }

  /** Begins no more campaigns, and returns the running ones, which the caller closes. */
  synchronized List<Registration> stop() {
    campaigner = null;
    List<Registration> running = List.copyOf(campaigns);
    campaigns.clear();
    return running;
  }
}
