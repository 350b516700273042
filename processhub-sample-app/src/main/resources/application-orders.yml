# The order saga needs a database: the default H2 file, or the profile "postgres".
spring:
  sql:
    init:
      mode: always
      schema-locations: classpath:orders.sql
      # If two nodes create the table at the same time, PostgreSQL fails one of them despite IF NOT EXISTS.
      continue-on-error: true
