title: A router that ignores gratuitous ARP
version: 1
extends: scc-base
parameters: { gratuitousArpAccepted: off }
