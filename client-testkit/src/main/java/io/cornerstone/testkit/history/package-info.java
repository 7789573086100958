/*
 * The path of a check through the implementation
 *
 * 1. History records a Call per operation: process, begin, end, and Outcome.
 * 2. Linearizability splits the calls into independent parts by the Model.
 * 3. Search looks for an order that explains each part.
 * 4. If there is none, Smallest removes calls as long as the others contradict each other, and
 *    Timeline shows the rest.
 *
 * KvModel derives the place of a call from its revision, so the search has one candidate at a
 * time. KvState contains only what results have shown, since the store may have other content. It
 * remembers writes of unknown outcome until a result shows them.
 */

/**
 * Records the operations of concurrent clients and checks whether their results can be explained.
 * Start with {@link io.cornerstone.testkit.history.History}.
 */
@NullMarked
package io.cornerstone.testkit.history;

import org.jspecify.annotations.NullMarked;
