/** Tests of the checkers with histories made by hand and at random. */
@NullMarked
package io.cornerstone.testkit.history;

import org.jspecify.annotations.NullMarked;
