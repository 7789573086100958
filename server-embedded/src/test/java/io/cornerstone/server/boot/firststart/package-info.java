/** Tests of the first start of a member. */
@NullMarked
package io.cornerstone.server.boot.firststart;

import org.jspecify.annotations.NullMarked;
