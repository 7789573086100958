/** The threads, the reads and the turns of optimistic transactions. */
@NullMarked
package io.cornerstone.client.internal.stm;

import org.jspecify.annotations.NullMarked;
