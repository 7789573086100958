package io.cornerstone.it.inspect;

import io.cornerstone.testkit.junit.WithCluster;
import org.junit.jupiter.api.condition.EnabledIf;

/** Inspects recipes on a real etcd, if one is installed. */
@EnabledIf("io.cornerstone.testkit.cluster.RealEtcd#isAvailable")
@WithCluster(backend = "etcd")
class RealEtcdInspectorIT extends InspectorContract {}
