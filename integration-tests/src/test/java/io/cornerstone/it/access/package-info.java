/** Tests of access control with the client. */
@NullMarked
package io.cornerstone.it.access;

import org.jspecify.annotations.NullMarked;
