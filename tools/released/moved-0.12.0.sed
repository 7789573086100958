# The new names of the classes that the tests of 0.12.0 import.
/io\.cornerstone\.protocol\.\(EtcdError\|StatusCode\|RefusedException\)\b/!s/io\.cornerstone\.protocol\.\([A-Z]\)/io.cornerstone.protocol.wire.\1/g
s/io\.cornerstone\.protocol\.\(RefusedException\)\b/io.cornerstone.server.refusal.\1/g
s/io\.cornerstone\.testkit\.cluster\.\(ProcessCluster\|ServerProcess\)\b/io.cornerstone.testkit.cluster.process.\1/g
