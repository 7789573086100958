/** Time, randomness and threads for the client and the recipes. Not API. */
@NullMarked
package io.cornerstone.internal.environment;

import org.jspecify.annotations.NullMarked;
