# The new names of the classes that the tests of 0.13.0 import.
# A job may no longer have a cron expression that is never due. These lines make its upgrade step.
s/\(NEVER\|never\) = Schedule\.cron("0 0 30 2 \*", ZoneOffset\.UTC)/\1 = Schedule.onDemand()/
s/@ScheduledJob(value = "bills", cron = NEVER)/@ScheduledJob(value = "bills", onDemand = true)/
s/coordinator\.schedule("running", NEVER, run -> work/coordinator.schedule("running", io.cornerstone.recipes.Schedule.onDemand(), run -> work/
