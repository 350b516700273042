management.endpoints.web.exposure.include: health, processhub
processhub.dashboard:
  enabled: true
  read-only: false
