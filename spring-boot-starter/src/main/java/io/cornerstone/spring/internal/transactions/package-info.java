/** Ties locks, puts, messages and timers to the transactions of their callers. */
@NullMarked
package io.cornerstone.spring.internal.transactions;

import org.jspecify.annotations.NullMarked;
