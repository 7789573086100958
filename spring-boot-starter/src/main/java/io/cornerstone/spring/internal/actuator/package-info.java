/** Internal: health, metrics and the endpoint of Actuator. */
@NullMarked
package io.cornerstone.spring.internal.actuator;

import org.jspecify.annotations.NullMarked;
