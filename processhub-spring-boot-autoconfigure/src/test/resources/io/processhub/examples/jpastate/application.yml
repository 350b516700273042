spring:
  application:
    name: shop
  datasource:
    url: jdbc:postgresql://localhost:5432/shop
    username: shop
    password: ${DATABASE_PASSWORD}

processhub:
  store:
    type: jdbc
    jdbc:
      initialize-schema: always
