/** The libraries in a JVM that they share with other code: its pools, its timer and its proxy. */
@NullMarked
package io.cornerstone.it.jvm;

import org.jspecify.annotations.NullMarked;
