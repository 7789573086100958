/** Plumbing that sends writes after the commit of a database transaction. Not API. */
@NullMarked
package io.cornerstone.recipes.internal.commit;

import org.jspecify.annotations.NullMarked;
