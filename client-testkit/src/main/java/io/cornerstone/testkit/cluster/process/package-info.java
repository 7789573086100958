/** Starts and stops the child processes of the backend for processes. Not part of the API. */
@NullMarked
package io.cornerstone.testkit.cluster.process;

import org.jspecify.annotations.NullMarked;
