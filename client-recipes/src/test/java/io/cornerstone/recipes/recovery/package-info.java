/** Tests of how a client and its recipes recover from errors, and of what they log. */
@NullMarked
package io.cornerstone.recipes.recovery;

import org.jspecify.annotations.NullMarked;
