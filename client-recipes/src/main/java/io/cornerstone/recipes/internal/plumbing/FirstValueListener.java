package io.cornerstone.recipes.internal.plumbing;

import java.util.function.Consumer;

/**
 * A listener with which the coordinator tells a deleted key from an invalid value, since a {@code
 * LiveConfig} shows its default for both. It is called once, with the first valid value or with the
 * default for a missing key, also if that was read earlier. The call comes before all others for
 * that value, on the reporting thread, so it must not block.
 *
 * @param <T> the type of the configuration
 */
public interface FirstValueListener<T> extends Consumer<T> {}
