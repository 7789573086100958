/** The Spring Boot starter: its auto-configuration, and the types that applications name. */
@NullMarked
package io.cornerstone.spring;

import org.jspecify.annotations.NullMarked;
