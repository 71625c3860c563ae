# Kafka, and ZooKeeper for Flink's high availability; both on the main host.
version: "3.8"

x-update: &update {order: stop-first, failure_action: rollback, monitor: 60s}
x-restart: &restart {condition: any, delay: 5s}

services:
  kafka:
    image: ${KAFKA_IMAGE}
    hostname: kafka
    read_only: true
    stop_grace_period: 1m
    networks: [landfall]
    environment:
      CLUSTER_ID: ${KAFKA_CLUSTER_ID}
      KAFKA_HEAP_OPTS: ${KAFKA_JVM:--Xms256m -Xmx512m}
    volumes: [{type: volume, source: kafka, target: /data}, {type: tmpfs, target: /tmp}]
    configs:
      - {source: kafka, target: /mnt/shared/config/server.properties}
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: ["node.labels.landfall.host == ${LANDFALL_MAIN_HOST:-1}"]}
      resources: {limits: {memory: "${KAFKA_MEMORY:-1G}"}}
      restart_policy: *restart
      update_config: *update

  zookeeper:
    image: ${ZOOKEEPER_IMAGE}
    hostname: zookeeper
    read_only: true
    networks: [landfall]
    environment:
      JVMFLAGS: ${ZOOKEEPER_JVM:--Xms64m -Xmx128m}
    volumes: [{type: volume, source: zookeeper, target: /data}, {type: tmpfs, target: /tmp}]
    configs:
      - {source: zookeeper, target: /conf/zoo.cfg}
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: ["node.labels.landfall.host == ${LANDFALL_MAIN_HOST:-1}"]}
      resources: {limits: {memory: "${ZOOKEEPER_MEMORY:-384M}"}}
      restart_policy: *restart
      update_config: *update

volumes:
  kafka: {}
  zookeeper: {}

configs:
  kafka:
    name: landfall-kafka-${HASH_KAFKA}
    file: ${KAFKA_FILE}
  zookeeper:
    name: landfall-zookeeper-${HASH_ZOOKEEPER}
    file: config/zoo.cfg

networks:
  landfall: {external: true, name: landfall}
