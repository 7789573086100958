/** Tests of ordinary work at the memory limits of a member. */
@NullMarked
package io.cornerstone.it.limits;

import org.jspecify.annotations.NullMarked;
