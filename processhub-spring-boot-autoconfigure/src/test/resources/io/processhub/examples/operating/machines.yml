processhub.node-name: node-1            # different on each node
processhub.cluster:
  name: orders                          # a node joins only a cluster with this name
  interface: 10.0.0.*                   # the address to listen on
  members: [10.0.0.11, 10.0.0.12, 10.0.0.13]
