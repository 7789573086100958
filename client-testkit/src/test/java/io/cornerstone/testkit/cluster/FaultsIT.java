package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.junit.WithCluster;

/** Runs on members in this JVM, or on the backend that the system property names. */
@WithCluster(
    members = 3,
    needs = {Capability.PAUSE, Capability.LINKS})
class FaultsIT extends FaultsContract {}
