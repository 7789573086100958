/** Tests of the gRPC proxy before live members. */
@NullMarked
package io.cornerstone.it.proxy;

import org.jspecify.annotations.NullMarked;
