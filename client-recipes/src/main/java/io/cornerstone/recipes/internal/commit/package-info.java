/** Plumbing that ties writes and locks to the end of a database transaction. Not API. */
@NullMarked
package io.cornerstone.recipes.internal.commit;

import org.jspecify.annotations.NullMarked;
