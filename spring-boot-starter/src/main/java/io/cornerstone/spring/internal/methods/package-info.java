/** Internal: what makes the starter's annotations on methods work. */
@NullMarked
package io.cornerstone.spring.internal.methods;

import org.jspecify.annotations.NullMarked;
