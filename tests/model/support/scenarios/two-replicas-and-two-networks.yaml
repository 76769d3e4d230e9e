title: Two replicas with a private network
version: 1
extends: ag-two-replicas
networks: [{ id: private, name: Private network, role: internal }]
