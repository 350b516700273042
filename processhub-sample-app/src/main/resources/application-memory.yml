# Devices are in memory only: without a database they can have replicas, and merge after a split.
spring:
  autoconfigure:
    exclude: org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration
