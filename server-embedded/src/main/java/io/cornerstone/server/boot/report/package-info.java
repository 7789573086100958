/**
 * Carries the reports between instances, by gRPC on the peer port. {@code ReportCalls} makes and
 * answers the calls, and an instance at rest keeps a {@code ReportStream} open. The content of a
 * report is in {@code autopilot.report}.
 */
@NullMarked
package io.cornerstone.server.boot.report;

import org.jspecify.annotations.NullMarked;
