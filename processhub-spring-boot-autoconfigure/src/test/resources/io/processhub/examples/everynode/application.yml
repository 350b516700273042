processhub:
  hubs:
    default:
      primary: true
    everywhere:
      redundancy:
        strategy: replication
        replication-factor: cluster-size
