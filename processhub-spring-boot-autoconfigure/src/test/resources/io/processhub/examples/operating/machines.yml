processhub.node-name: node-1            # different on each node
processhub.cluster:
  name: orders                          # a node joins only a cluster with this name
  interface: 10.0.0.*                   # the address to listen on
  members: [10.0.0.11, 10.0.0.12, 10.0.0.13]
  ssl.bundle: nodes                     # or ssl.mode: off, in a network that you trust
processhub.hubs.default.partition-tolerance:
  strategy: static-quorum               # or divergence, to let both sides of a partition run
  quorum-size: 2
