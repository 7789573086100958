/** Internal: the settings and phases that all parts of the starter share. */
@NullMarked
package io.cornerstone.spring.internal;

import org.jspecify.annotations.NullMarked;
