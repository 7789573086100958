/** Tests of the client's transactions that need the simulation or a hold. */
@NullMarked
package io.cornerstone.recipes.stm;

import org.jspecify.annotations.NullMarked;
