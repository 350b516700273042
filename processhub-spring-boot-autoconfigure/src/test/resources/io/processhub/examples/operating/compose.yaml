services:
  orders:
    image: registry.example.org/orders:1.0
    deploy:
      replicas: 3
    environment:
      PROCESSHUB_CLUSTER_DISCOVERY: kubernetes
      PROCESSHUB_CLUSTER_KUBERNETES_SERVICEDNS: orders
      PROCESSHUB_CLUSTER_SSL_MODE: "off"  # only the containers of this project share its network
      PROCESSHUB_HUBS_DEFAULT_PARTITIONTOLERANCE_STRATEGY: divergence
    ports:
      - "8080"                          # do not publish 5701 and 5801
    stop_grace_period: 180s             # by default, Compose kills a container after 10 s
