package io.cornerstone.spring.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ClassUtils;

/**
 * The embedded members of this JVM, by their settings. An import of configuration needs the member
 * before a context exists, and again in each refresh, so no context can own it alone. Contexts with
 * equal settings share a member, and the last of them stops it.
 */
public final class EmbeddedMembers {
  @GuardedBy("EmbeddedMembers.class")
  private static final Map<CornerstoneProperties.Embedded, Use> USES = new HashMap<>();

  private static final class Use {
    final EmbeddedMember member;
    int contexts;

    Use(EmbeddedMember member) {
      this.member = member;
    }
  }

  /** A context's share of a member. */
  public record Share(CornerstoneProperties.Embedded settings, EmbeddedMember member)
      implements AutoCloseable {
    @Override
    public void close() {
      release(settings);
    }
  }

  /** Stops a member that an import has started, if no context has taken it over. */
  static final class Sweeper implements ApplicationListener<SpringApplicationEvent> {
    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
      if (event instanceof ApplicationFailedEvent) {
        stopUnused();
      }
    }
  }

  private EmbeddedMembers() {}

  static synchronized EmbeddedMember startEarly(CornerstoneProperties.Embedded settings) {
    return use(settings).member;
  }

  public static synchronized Share share(CornerstoneProperties.Embedded settings) {
    Use use = use(settings);
    use.contexts++;
    return new Share(settings, use.member);
  }

  private static synchronized Use use(CornerstoneProperties.Embedded settings) {
    if (!ClassUtils.isPresent(
        "io.cornerstone.server.EmbeddedServer", EmbeddedMembers.class.getClassLoader())) {
      throw new SetupException(
          "cornerstone.embedded.enabled is true, but the server is not on the class path.",
          "Add the dependency cornerstone-server-embedded.");
    }
    return USES.computeIfAbsent(settings, absent -> new Use(EmbeddedStart.start(settings)));
  }

  private static synchronized void release(CornerstoneProperties.Embedded settings) {
    Use use = USES.get(settings);
    if (use != null && --use.contexts == 0) {
      USES.remove(settings);
      use.member.stop();
    }
  }

  private static synchronized void stopUnused() {
    USES.values().stream().filter(use -> use.contexts == 0).forEach(use -> use.member.stop());
    USES.values().removeIf(use -> use.contexts == 0);
  }
}
