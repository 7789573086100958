# The new names of the classes that the tests of 0.13.0 import.
s/server\.autopilot\.Report\b/server.autopilot.report.Report/
# The model of the autopilot's tests names classes that were in its own package.
s/^package \(io\.cornerstone\.server\.autopilot\);/& import \1.cluster.*; import \1.discovery.*; import \1.local.*; import \1.report.*; import \1.state.*; import \1.voters.*;/
s/recipes\.coordinator\.internal\.LeaderLoop;/recipes.election.internal.LeaderLoop;/
s/recipes\.coordinator\.internal\.schedule\b/recipes.job.internal/
s/recipes\.coordinator\.internal\.timers\./recipes.timer.internal./
# A job may no longer have a cron expression that is never due. These lines make its upgrade step.
s/\(NEVER\|never\) = Schedule\.cron("0 0 30 2 \*", ZoneOffset\.UTC)/\1 = Schedule.onDemand()/
s/@ScheduledJob(value = "bills", cron = NEVER)/@ScheduledJob(value = "bills", onDemand = true)/
s/coordinator\.schedule("running", NEVER, run -> work/coordinator.schedule("running", io.cornerstone.recipes.Schedule.onDemand(), run -> work/
