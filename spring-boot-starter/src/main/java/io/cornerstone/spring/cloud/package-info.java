/** Spring Cloud's service registry and discovery. */
@NullMarked
package io.cornerstone.spring.cloud;

import org.jspecify.annotations.NullMarked;
