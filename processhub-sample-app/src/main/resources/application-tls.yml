# Nodes talk with mutual TLS. Make the files first: docs/tls/make-certificates.sh ~/processhub-sample-tls
certificates: ${user.home}/processhub-sample-tls
spring:
  ssl:
    bundle:
      pem:
        nodes:
          reload-on-update: true
          keystore:
            certificate: file:${certificates}/tls.crt
            private-key: file:${certificates}/tls.key
          truststore:
            certificate: file:${certificates}/ca.crt
processhub:
  cluster:
    ssl:
      bundle: nodes
