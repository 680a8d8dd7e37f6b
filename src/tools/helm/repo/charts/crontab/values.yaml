# The fields of the CronTab.
schedule: "0 3 * * *"
command: backup
