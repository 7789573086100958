/** Tests of the instance package. */
@NullMarked
package io.cornerstone.server.instance;

import org.jspecify.annotations.NullMarked;
