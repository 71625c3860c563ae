# Flink: a JobManager, which also looks into the inbox, and a TaskManager on each host.
version: "3.8"

x-flink: &flink
  image: ${FLINK_IMAGE}
  read_only: true
  stop_grace_period: 30s
  networks: [landfall]
  environment: &settings
    AWAIT_FILE: ${AWAIT_INBOX}
    AWAIT_ADDRESSES: namenode:8020 zookeeper:2181
    LANDFALL_INBOX: ${LANDFALL_INBOX}
    LANDFALL_DATASETS: /datasets
    LANDFALL_LOG_LEVEL: ${LANDFALL_LOG_LEVEL:-info}
    LANDFALL_HDFS: hdfs://namenode:8020/landfall
    LANDFALL_KAFKA: kafka:9092
    LANDFALL_SCAN_INTERVAL: ${LANDFALL_SCAN_INTERVAL:-500ms}
    LANDFALL_LISTINGS_PER_HOUR: ${LANDFALL_LISTINGS_PER_HOUR:-1100}
    LANDFALL_SETTLE: ${LANDFALL_SETTLE:-3m}
    LANDFALL_WAIT_LIMIT: ${LANDFALL_WAIT_LIMIT:-1h}
    LANDFALL_SENTINEL: ${LANDFALL_SENTINEL:-.landfall-inbox}
    LANDFALL_RANGE_SIZE: ${LANDFALL_RANGE_SIZE:-32MB}
    LANDFALL_CHECKPOINT_INTERVAL: ${LANDFALL_CHECKPOINT_INTERVAL:-10s}
    LANDFALL_PARALLELISM: ${LANDFALL_PARALLELISM:-4}
    LANDFALL_JANITOR_AGE: ${LANDFALL_JANITOR_AGE:-24h}
    LANDFALL_ERASE_AFTER: ${LANDFALL_ERASE_AFTER:-168h}
    LANDFALL_SQL_MEMORY: ${LANDFALL_SQL_MEMORY:-512MB}
    LANDFALL_SQL_TIME: ${LANDFALL_SQL_TIME:-10m}
  configs:
    - {source: flink, target: /opt/flink/conf/config.yaml}
    - {source: core-site, target: /opt/hadoop/etc/hadoop/core-site.xml}
    - {source: hdfs-site, target: /opt/hadoop/etc/hadoop/hdfs-site.xml}
  # The folder in which the inbox is mounted, so that a mount that was made anew is seen.
  volumes:
    - {type: bind, source: "${INBOX_PARENT}", target: "${INBOX_PARENT}", bind: {propagation: rslave}}
    - {type: tmpfs, target: /tmp}

x-restart: &restart {condition: any, delay: 1s}

services:
  jobmanager:
    <<: *flink
    hostname: jobmanager
    command: [jobmanager]
    environment:
      <<: *settings
      # With passive connections, two processes that call each other at the same moment can stay deaf to each other.
      # Pekko allows 10 s for its start. That is too short while all services start at once, and the swarm would roll back.
      FLINK_ENV_JAVA_OPTS: >-
        -XX:TieredStopAtLevel=1 -Dpekko.remote.classic.use-passive-connections=off -Dpekko.remote.classic.startup-timeout=120s
    # The swarm resolves its name only after a check has passed.
    healthcheck: {interval: 2s, retries: 30}
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: ["node.labels.landfall.host == ${LANDFALL_MAIN_HOST:-1}"]
      resources: {limits: {memory: "${JOBMANAGER_MEMORY:-1280M}"}}
      restart_policy: *restart
      update_config: {order: stop-first, failure_action: rollback, monitor: 60s}

  taskmanager:
    <<: *flink
    command: [taskmanager]
    # What is unpacked goes to a disk, not to memory.
    volumes:
      - {type: bind, source: "${INBOX_PARENT}", target: "${INBOX_PARENT}", bind: {propagation: rslave}}
      - {type: volume, source: taskmanager, target: /data}
      - {type: tmpfs, target: /tmp}
    environment:
      <<: *settings
      FLINK_ENV_JAVA_OPTS: >-
        -Djava.io.tmpdir=/data/tmp -Dpekko.remote.classic.use-passive-connections=off -Dpekko.remote.classic.startup-timeout=120s
    deploy:
      mode: global
      endpoint_mode: dnsrr
      resources: {limits: {memory: "${TASKMANAGER_MEMORY:-2560M}"}}
      restart_policy: *restart
      update_config: {order: stop-first, parallelism: 1, failure_action: rollback, monitor: 60s}

volumes:
  taskmanager: {}

configs:
  flink:
    name: landfall-flink-${HASH_FLINK}
    file: config/flink.yaml
  core-site:
    name: landfall-core-site-${HASH_CORE_SITE}
    file: config/core-site.xml
  hdfs-site:
    name: landfall-hdfs-site-${HASH_HDFS_SITE}
    file: config/hdfs-site.xml

networks:
  landfall: {external: true, name: landfall}
