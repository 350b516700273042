# PostgreSQL replaces the H2 file, so the database stays available while nodes restart.
spring:
  datasource:
    url: jdbc:postgresql://localhost:5432/postgres
    username: postgres
    password: ${POSTGRES_PASSWORD:}
