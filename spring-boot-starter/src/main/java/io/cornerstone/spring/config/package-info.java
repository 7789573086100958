/** Imports properties from the cluster, and follows their changes. */
@NullMarked
package io.cornerstone.spring.config;

import org.jspecify.annotations.NullMarked;
