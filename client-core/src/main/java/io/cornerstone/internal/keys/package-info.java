/**
 * Arithmetic on keys and the comparison of their copies, for the client, the recipes and the tools.
 * Not part of the API.
 */
@NullMarked
package io.cornerstone.internal.keys;

import org.jspecify.annotations.NullMarked;
