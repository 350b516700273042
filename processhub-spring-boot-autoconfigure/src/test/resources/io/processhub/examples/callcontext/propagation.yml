processhub:
  messages:
    propagate:
      - tenant
      - org.springframework.security.core.context.SecurityContext
  cluster:
    deserialization:
      allowed-packages: org.springframework.security
