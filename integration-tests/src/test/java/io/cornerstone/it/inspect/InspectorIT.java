package io.cornerstone.it.inspect;

import io.cornerstone.testkit.junit.WithCluster;

/** Inspects recipes on a member in this JVM. */
@WithCluster
class InspectorIT extends InspectorContract {}
