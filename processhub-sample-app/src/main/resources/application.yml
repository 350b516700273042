spring:
  application:
    name: processhub-sample
  # A file in your home directory, which all nodes share: one opens it, and serves the others.
  datasource:
    # WRITE_DELAY=0 makes whichever node opens the file write each commit immediately.
    url: jdbc:h2:~/processhub-sample;AUTO_SERVER=TRUE;WRITE_DELAY=0;TRACE_LEVEL_FILE=0
    hikari:
      # If several start at the same time, those that come second try again, for 30 seconds.
      initialization-fail-timeout: 30000
  mvc:
    async:
      request-timeout: 2m
    problemdetails:
      enabled: true
  sql:
    init:
      mode: always
      schema-locations: classpath:orders.sql
      # If two nodes create the table at the same time, PostgreSQL fails one of them despite IF NOT EXISTS.
      continue-on-error: true
server:
  # The API has no authentication, so only this machine sees it unless you say otherwise.
  address: 127.0.0.1
management:
  endpoint:
    health:
      show-details: always
    processhub:
      # The demo starts and stops processes through the endpoint. In production, protect it with Spring Security.
      access: unrestricted
  endpoints:
    web:
      exposure:
        include: health,info,metrics,processhub,prometheus
processhub:
  # Every viewer may read state, pause tasks and drain nodes. In production, restrict access with Spring Security.
  show-states: true
  dashboard:
    enabled: true
    read-only: false
  # Thousands of devices have timers: run with the profile "tracing" to see what they do.
  observations:
    enabled: false
sample:
  room:
    idle: 1m
