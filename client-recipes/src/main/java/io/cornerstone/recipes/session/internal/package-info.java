/** What the other recipes need of a session, and users must not see. */
@NullMarked
package io.cornerstone.recipes.session.internal;

import org.jspecify.annotations.NullMarked;
