/**
 * Deals with a lost majority. {@code Diagnosis} finds out why an instance has no leader, and
 * whether to advise a recovery. {@code Recovery} carries one out, at the request of the command or
 * of a forced start.
 */
@NullMarked
package io.cornerstone.server.autopilot.recovery;

import org.jspecify.annotations.NullMarked;
