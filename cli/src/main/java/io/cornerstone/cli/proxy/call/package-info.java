/** Forwards calls and keep-alives, and caches serializable reads. Not an API. */
@NullMarked
package io.cornerstone.cli.proxy.call;

import org.jspecify.annotations.NullMarked;
