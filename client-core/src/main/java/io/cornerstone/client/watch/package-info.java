/**
 * Watches: the changes in a range of keys, exactly once and in order, across connection losses.
 *
 * <pre>{@code
 * Watcher watcher = client.watch().prefix("config/").listen(event -> reload(event));
 * watcher.created().join();
 * }</pre>
 */
@NullMarked
package io.cornerstone.client.watch;

import org.jspecify.annotations.NullMarked;
