/**
 * Configuration that changes while a process runs.
 *
 * <pre>{@code
 * LiveConfig<Long> threads =
 *     LiveConfig.openWithDefault(client, "config/threads", Codec.DECIMAL, 4L);
 * threads.ready().join();
 * threads.listen(count -> resize(count));
 * }</pre>
 */
@NullMarked
package io.cornerstone.recipes.config;

import org.jspecify.annotations.NullMarked;
