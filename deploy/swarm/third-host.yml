# A DataNode on a third host. deploy.sh adds it if a node has the label 3. TaskManagers, Spark workers and the hosts' exporter
# start by themselves on every host of the swarm.
version: "3.8"

services:
  # The empty volume outlasts the swarm. By it take-over.sh knows that its host does not have all blocks.
  secondarynamenode:
    volumes: [{type: volume, source: third-host, target: /third-host}]

  datanode3:
    image: ${HDFS_IMAGE}
    hostname: datanode3
    read_only: true
    stop_grace_period: 1m
    networks: [landfall]
    command: [hdfs, datanode]
    environment:
      HDFS_DATANODE_OPTS: ${DATANODE_JVM:--Xms128m -Xmx384m}
    configs:
      - {source: core-site, target: /opt/hadoop/etc/hadoop/core-site.xml}
      - {source: hdfs-site, target: /opt/hadoop/etc/hadoop/hdfs-site.xml}
    volumes: [{type: volume, source: datanode3, target: /data}, {type: tmpfs, target: /tmp}]
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.labels.landfall.host == 3]}
      resources: {limits: {memory: "${DATANODE_MEMORY:-1G}"}}
      restart_policy: {condition: any, delay: 5s}
      update_config: {order: stop-first, failure_action: rollback, monitor: 60s}

volumes:
  datanode3: {}
  third-host: {}
