title: A two-site DAG without dynamic quorum
version: 1
extends: dag-two-sites
profile: windows-server-2008
