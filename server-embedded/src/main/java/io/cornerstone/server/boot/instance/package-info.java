/**
 * Starts and stops an instance of a self-forming cluster. {@code InstancePlan} completes its
 * configuration, {@code InstanceRun} owns its data directory and its clients, and {@code
 * Supervisor} replaces its threads and ports after an error. It runs a {@code ServerRun} whenever
 * it has a member.
 */
@NullMarked
package io.cornerstone.server.boot.instance;

import org.jspecify.annotations.NullMarked;
