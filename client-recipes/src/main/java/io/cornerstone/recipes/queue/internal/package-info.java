/**
 * What all parts of one queue object share: its settings ({@code QueueSpec}), the limits of its
 * requests, and the requests that carry acknowledgements. {@code QueueAccess} has what our own
 * workers may do with a queue, and users may not. Not API.
 */
@NullMarked
package io.cornerstone.recipes.queue.internal;

import org.jspecify.annotations.NullMarked;
