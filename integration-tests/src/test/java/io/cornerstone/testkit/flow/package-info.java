/** The client's publishers against the Reactive Streams TCK. */
@NullMarked
package io.cornerstone.testkit.flow;

import org.jspecify.annotations.NullMarked;
