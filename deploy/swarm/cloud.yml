# For the cloud folder, which mount.sh mounts on each host.
version: "3.8"

# Another host sees a new file only after its upload and the next listing. So those that write share a host with those that read at once.
x-writer: &writer
  deploy:
    placement: {constraints: ["node.labels.landfall.host == ${LANDFALL_MAIN_HOST:-1}"]}

services:
  bot: *writer
  report: *writer
  publish: *writer

  # Raises the alarms of its host's mount. Only root can read rclone's cache.
  cloud:
    image: ${DEPLOYER_IMAGE}
    user: "0"
    read_only: true
    networks: [landfall]
    entrypoint: [bash, -c, 'exec /opt/deployer/bin/duty watch "$$NODE"']
    environment:
      NODE: "{{.Node.Hostname}}"
      HOST_VAR: "${LANDFALL_VAR}"
      LANDFALL_VAR: /landfall
      LANDFALL_KAFKA: kafka:9092
    volumes:
      - {type: bind, source: "${LANDFALL_VAR}", target: /landfall, read_only: true, bind: {propagation: rslave}}
      - {type: volume, source: cloud, target: /data}
      - {type: tmpfs, target: /tmp}
    deploy:
      mode: global
      endpoint_mode: dnsrr
      resources: {limits: {memory: 384M}}
      restart_policy: {condition: any, delay: 5s}
      update_config: {order: stop-first, failure_action: rollback, monitor: 30s}

volumes:
  cloud: {}
