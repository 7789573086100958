/**
 * What servers and instances need from their JVM to start and to stop. {@code ServerSeams} gives
 * time, threads and files, and lets the test kit replace them. The other classes provide a
 * temporary directory, undo a failed start, stop after a lack of heap, and tell the clients in this
 * JVM of changes.
 */
@NullMarked
package io.cornerstone.server.boot.runtime;

import org.jspecify.annotations.NullMarked;
