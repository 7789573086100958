/**
 * Keeps the rank of a cluster, which is its lineage and its time of service, across changes of the
 * leader. {@code RankRule} decides the rank from what the voters of a new leader remember, and
 * {@code Seniority} acts on that. {@code splitbrain.SplitBrainRule} compares the ranks of two
 * clusters.
 */
@NullMarked
package io.cornerstone.server.autopilot.rank;

import org.jspecify.annotations.NullMarked;
