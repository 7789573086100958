/** Tests of access control with the client. */
@NullMarked
package io.cornerstone.testkit.access;

import org.jspecify.annotations.NullMarked;
