/**
 * The only message between instances, {@code Report}, and its parts, such as the leader's reply.
 * {@code News} numbers what the leader has to tell, so that a stable cluster needs few calls. The
 * wire format is in {@code instance.ReportCodec}.
 */
@NullMarked
package io.cornerstone.server.autopilot.report;

import org.jspecify.annotations.NullMarked;
