spring:
  application.name: shop
  config.import: optional:cornerstone:config/shop/
  sql.init.mode: always
  task.scheduling.pool.size: 2
  threads.virtual.enabled: true

cornerstone:
  endpoints: 127.0.0.1:2379
  session-ttl: 4s
  discovery.drain-delay: 1s

management.endpoints.web.exposure.include: health,metrics,cornerstone
---
spring.config.activate.on-profile: dev
cornerstone.embedded:
  enabled: true
  voters: 1
