# The new names of the classes that the tests of 0.12.0 import.
/io\.cornerstone\.protocol\.\(ContractTable\|EtcdError\|StatusCode\|RefusedException\)\b/!s/io\.cornerstone\.protocol\.\([A-Z]\)/io.cornerstone.protocol.wire.\1/g
s/io\.cornerstone\.protocol\.\(RefusedException\)\b/io.cornerstone.server.refusal.\1/g
s/io\.cornerstone\.testkit\.cluster\.\(ProcessCluster\|ServerProcess\)\b/io.cornerstone.testkit.cluster.process.\1/g
s/io\.cornerstone\.internal\.input\.\(Dns\|Endpoints\|HostAddresses\|HostChannels\|HostLookups\|HostResolver\|PlainEndpoints\|ProxiedHosts\|SrvRecord\|UrlLogins\)\b/io.cornerstone.internal.net.\1/g
s/io\.cornerstone\.internal\.input\.\(EtcdctlVariables\|FileNames\|GoDuration\|MarkdownFence\|PasswordFile\|PasswordHint\|TextFile\|TokenFile\|TokenText\|Typed\)\b/io.cornerstone.internal.text.\1/g
s/io\.cornerstone\.internal\.input\.\(CipherSuites\|CurrentTrust\|Der\|HostNames\|PemBlocks\|PemFile\|Reloaded\|SecretCertificates\|Source\|TlsManagers\|TrustedCertificate\)\b/io.cornerstone.internal.tls.\1/g
s/\bSystemEnv\b/SystemSeams/g
s/\bClientLoop\.env(/ClientLoop.seams(/g
s/io\.cornerstone\.recipes\.coordinator\.internal\.schedule\.\(Declaration\|HistoryLine\|Instances\|JobCopy\|JobState\|JobView\|LiveKeys\)\b/io.cornerstone.recipes.internal.layout.jobs.\1/g
s/io\.cornerstone\.recipes\.coordinator\.internal\.schedule\.\(DueTimes\|ScheduleText\)\b/io.cornerstone.recipes.internal.layout.schedule.\1/g
s/io\.cornerstone\.recipes\.coordinator\.internal\.timers\.\(TimerState\)\b/io.cornerstone.recipes.internal.layout.timers.\1/g
s/io\.cornerstone\.recipes\.coordinator\.internal\.cron\./io.cornerstone.recipes.internal.layout.cron./g
s/^package io\.cornerstone\.recipes\.coordinator\.internal\.schedule;/& import io.cornerstone.recipes.internal.layout.jobs.*; import io.cornerstone.recipes.internal.layout.schedule.*;/
# The upgrade step for the clocks of simulated processes.
/process\.jumpClock(world\.elapsed());/d
s/jumpClock(world\.elapsed()\.plus(clockSkew))/jumpClock(clockSkew)/
