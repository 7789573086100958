/** The client's tests for live servers, against Cornerstone. */
@NullMarked
package io.cornerstone.it.client;

import org.jspecify.annotations.NullMarked;
