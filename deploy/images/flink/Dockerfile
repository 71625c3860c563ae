# Flink: `jobmanager` or `taskmanager`, as in the image flink.
ARG BASE=landfall.invalid/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
ENV FLINK_HOME=/opt/flink HADOOP_CONF_DIR=/opt/hadoop/etc/hadoop
ENTRYPOINT ["/docker-entrypoint.sh"]
CMD ["help"]
HEALTHCHECK --interval=10s --timeout=10s --start-period=10m --retries=6 CMD ["/opt/flink/bin/healthy"]
