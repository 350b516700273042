spring.ssl.bundle.pem.nodes:
  reload-on-update: true
  keystore:
    certificate: file:/etc/tls/tls.crt
    private-key: file:/etc/tls/tls.key
  truststore:
    certificate: file:/etc/tls/ca.crt
processhub.cluster.ssl.bundle: nodes
processhub.cluster.ssl.peer-name: nodes.internal
