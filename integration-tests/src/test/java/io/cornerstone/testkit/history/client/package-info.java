/** Tests of the recorded clients, on correct and on broken servers. */
@NullMarked
package io.cornerstone.testkit.history.client;

import org.jspecify.annotations.NullMarked;
