/** Compares what users can depend on with the files in {@code baseline}. */
@NullMarked
package io.cornerstone.compatibility;

import org.jspecify.annotations.NullMarked;
