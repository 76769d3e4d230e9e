title: Datacentre switchover in DAC mode
version: 2
changes:
  2: A switchover now lasts through a restart, and a site that is cut off cannot count the other site’s newer logs.
extends: dag-two-sites
parameters: { datacenterActivationMode: on }
try:
  - id: power-before-link
    label: Switch over to the second site, then restart the first
    do:
      - 0s cut link
      - 0s power-off MBX1
      - 0s power-off MBX2
      - 0s fail share
      - 10m force-quorum MBX3 MBX4
      - 2h repair share
      - 2h power-on MBX1
      - 2h power-on MBX2
    expect: [{ at: 5m, service: down }, { at: 150m, service: online }]
