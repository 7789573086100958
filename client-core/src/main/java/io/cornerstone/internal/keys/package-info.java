/**
 * Arithmetic on keys, and the reads that fill and compare their copies, for the client, the recipes
 * and the tools. Not part of the API.
 */
@NullMarked
package io.cornerstone.internal.keys;

import org.jspecify.annotations.NullMarked;
