/** Tests of the v2 API. */
@NullMarked
package io.cornerstone.cli.v2;

import org.jspecify.annotations.NullMarked;
