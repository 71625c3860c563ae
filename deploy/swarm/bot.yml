# The web page, e-mail and the Telegram bot.
version: "3.8"

x-restart: &restart {condition: any, delay: 5s}
x-update: &update {order: stop-first, failure_action: rollback, monitor: 60s}

services:
  bot:
    image: ${BOT_IMAGE}
    read_only: true
    stop_grace_period: 30s
    networks: [landfall]
    environment:
      AWAIT_FILE: ${AWAIT_OUTBOX}
      AWAIT_ADDRESSES: database:5432 kafka:9092
      LANDFALL_OUTBOX: ${LANDFALL_OUTBOX}
      LANDFALL_INBOX: /inbox/${INBOX_NAME}
      LANDFALL_SENTINEL: ${LANDFALL_SENTINEL:-.landfall-inbox}
      LANDFALL_LOG_LEVEL: ${LANDFALL_LOG_LEVEL:-info}
      LANDFALL_HDFS: hdfs://namenode:8020/landfall
      LANDFALL_WEBHDFS: http://namenode:9870
      LANDFALL_KAFKA: kafka:9092
      LANDFALL_BOT_DATABASE: jdbc:postgresql://database:5432/landfall?user=landfall&tcpKeepAlive=true&socketTimeout=60
      LANDFALL_BOT_DATABASE_PASSWORD_FILE: /run/secrets/database-password
      LANDFALL_POSTGRES: jdbc:postgresql://database:5432/landfall
      LANDFALL_POSTGRES_READER_PASSWORD_FILE: /run/secrets/reader-password
      LANDFALL_TELEGRAM_API: ${LANDFALL_TELEGRAM_API:-https://api.telegram.org}
      LANDFALL_TELEGRAM_ALLOW: ${LANDFALL_TELEGRAM_ALLOW:-}
      LANDFALL_TELEGRAM_CHATS: ${LANDFALL_TELEGRAM_CHATS:-}
      LANDFALL_ERASE_AFTER: ${LANDFALL_ERASE_AFTER:-168h}
      LANDFALL_WEB_ADDRESS: ${LANDFALL_WEB_ADDRESS}
      LANDFALL_LANGUAGE: ${LANDFALL_LANGUAGE:-en}
      LANDFALL_MAIL_SERVER: ${LANDFALL_MAIL_SERVER:-}
      LANDFALL_MAIL_FROM: ${LANDFALL_MAIL_FROM:-}
      LANDFALL_MAIL_TO: ${LANDFALL_MAIL_TO:-}
      LANDFALL_PROXY: ${LANDFALL_PROXY:-}
      LANDFALL_NO_PROXY: ${LANDFALL_NO_PROXY:-}
      JAVA_OPTS: ${BOT_JVM:--Xms32m -Xmx192m}
    configs:
      - {source: core-site, target: /opt/hadoop/etc/hadoop/core-site.xml}
      - {source: hdfs-site, target: /opt/hadoop/etc/hadoop/hdfs-site.xml}
    secrets:
      - {source: database-password, uid: "10001", mode: 0400}
      - {source: reader-password, uid: "10001", mode: 0400}
    volumes:
      - {type: bind, source: "${OUTBOX_PARENT}", target: "${OUTBOX_PARENT}", read_only: true, bind: {propagation: rslave}}
      # Files that people send to the bot. Both folders may lie in the same one, which can be mounted only once at a place.
      - {type: bind, source: "${INBOX_PARENT}", target: /inbox, bind: {propagation: rslave}}
      - {type: volume, source: bot, target: /data}
      - {type: tmpfs, target: /tmp}
    deploy:
      endpoint_mode: dnsrr
      # 448M for the bot, and the rest for two workers and their SQL while they run.
      resources: {limits: {memory: "${BOT_MEMORY:-2560M}"}}
      restart_policy: *restart
      update_config: *update

configs:
  core-site:
    name: landfall-core-site-${HASH_CORE_SITE}
    file: config/core-site.xml
  hdfs-site:
    name: landfall-hdfs-site-${HASH_HDFS_SITE}
    file: config/hdfs-site.xml

volumes:
  bot: {}

networks:
  landfall: {external: true, name: landfall}
