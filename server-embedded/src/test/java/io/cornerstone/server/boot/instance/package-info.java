/** Tests of the start and stop of an instance. */
@NullMarked
package io.cornerstone.server.boot.instance;

import org.jspecify.annotations.NullMarked;
