management.endpoints.web.exposure.include: health, processhub
management.endpoint.processhub.access: unrestricted
processhub.dashboard:
  enabled: true
  read-only: false
