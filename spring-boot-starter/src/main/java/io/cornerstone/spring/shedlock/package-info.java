/** ShedLock's locks in the cluster. */
@NullMarked
package io.cornerstone.spring.shedlock;

import org.jspecify.annotations.NullMarked;
