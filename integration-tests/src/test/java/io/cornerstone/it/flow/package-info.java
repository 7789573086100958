/** The client's publishers against the Reactive Streams TCK. */
@NullMarked
package io.cornerstone.it.flow;

import org.jspecify.annotations.NullMarked;
