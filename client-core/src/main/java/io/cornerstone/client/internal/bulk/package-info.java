/** Writes any number of keys in batches. */
@NullMarked
package io.cornerstone.client.internal.bulk;

import org.jspecify.annotations.NullMarked;
