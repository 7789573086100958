package io.cornerstone.internal.environment;

import io.cornerstone.client.watch.WatchListener;

/**
 * A listener that gets its events on the client loop, which saves a switch of threads. Its {@link
 * #onEvents} must be short, must run no code of the user, and may run beside its other methods.
 * Behind a view or a wrapper of the client, it is called like any other listener.
 */
public interface QuickListener extends WatchListener {}
