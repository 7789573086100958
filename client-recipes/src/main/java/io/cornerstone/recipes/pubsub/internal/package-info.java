/** What the coordinator may do with a topic, and users may not. Not API. */
@NullMarked
package io.cornerstone.recipes.pubsub.internal;

import org.jspecify.annotations.NullMarked;
