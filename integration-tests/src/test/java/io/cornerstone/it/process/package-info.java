/** Tests of servers and tools that run as separate processes. */
@NullMarked
package io.cornerstone.it.process;

import org.jspecify.annotations.NullMarked;
