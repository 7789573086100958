package io.cornerstone.spring.internal;

import org.springframework.context.SmartLifecycle;

/**
 * The phases of the starter's lifecycle beans. Higher phases start later and stop earlier; Boot's
 * web server drains in {@code DEFAULT_PHASE - 1024}. The coordinator and the client have no phase.
 * They close when their beans are destroyed, after all phases, so a stopped context can restart.
 */
public final class Phases {
  /** Registration for discovery: it ends first, so that callers leave before the server drains. */
  public static final int REGISTRATION = SmartLifecycle.DEFAULT_PHASE - 256;

  /** Leader tasks and queue listeners. */
  public static final int WORK = SmartLifecycle.DEFAULT_PHASE - 512;

  /**
   * Leaders and partitions that the application has started itself. They end right after the
   * annotated ones.
   */
  public static final int TERMS = WORK - 1;

  private Phases() {}
}
