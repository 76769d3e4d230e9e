title: The database will not mount (1)
brief: >-
  Mail has been down for five minutes. SERVER1 is running and has an LCR copy. A technician needs ten minutes for any
  work on the hardware.
scenario: built-in/lcr
parameters: { copyDurationPerLog: 30s }
hidden: [245m cut SERVER1.path-1]
start: 250m
until: 7h
checks: [copy, disks]
choices:
  - id: activate
    label: Activate the passive copy
    takes: 3m
    do: [0s activate-copy SG1]
    explanation: >-
      Activation first tries to copy every log in the copy queue. While disk L is unreachable, those logs are abandoned.
      Once it is reachable, nothing is lost, but users wait for about 490 logs to copy at 30 seconds each, which takes
      four hours.
  - id: mount
    label: Mount the database
    takes: 1m
    do: [0s bring-online SG1]
    explanation: >-
      The database can mount only after the cable is reconnected.
  - id: cable
    label: Have the first array’s cable reconnected
    takes: 10m
    do: [10m mend SERVER1.path-1]
    explanation: >-
      Reconnecting the cable makes the disks readable, but the database stays dismounted until you mount it.
  - id: replace
    label: Have disk E replaced
    takes: 10m
    do: [10m repair E]
    explanation: >-
      Disk E was unreachable, but it had not failed.
  - id: restore
    label: Restore the backup
    takes: 65m
    do: [0s restore-backup mailbox-database]
    explanation: >-
      The database was intact, so it needed no restore. A restore and its log replay take over an hour.
  - id: seed
    label: Seed a new passive copy
    takes: 35m
    do: [0s seed-copy SG1]
    explanation: >-
      Seeding needs a mounted database, so it cannot end an outage.
targets:
  - outage: { atMost: 30m }
  - messagesLost: 0
hint: >-
  Activation can fetch the logs that the passive copy is missing only if disk L is readable. Find out how many logs are
  missing, and whether SERVER1 can read that disk.
fault: >-
  The cable to the first disk array came loose. Disks E and L were intact but unreachable. Copying one log had also
  taken 30 seconds for hours, so the passive copy was far behind.
risk: >-
  A failed disk causes the same symptom, and calls for activation instead. Here, activation loses about 1,700 messages
  if you do it before the cable is reconnected.
solution:
  steps: [copy, disks, cable, mount]
  explanation: >-
    When two disks disappear together, suspect their connection. Reconnecting the cable takes longer than activation,
    but brings back every log. The slow log shipping still needs attention afterwards.
mistake:
  steps: [activate]
  explanation: >-
    Activating the passive copy while disk L is unreachable abandons every log in the copy queue. The transport dumpster
    can redeliver only the most recent messages.
explainedIn: /articles/local-continuous-replication/#activating-too-early-a-loose-storage-cable
