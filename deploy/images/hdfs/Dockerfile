# HDFS: `hdfs namenode`, `hdfs secondarynamenode` or `hdfs datanode`, as in the image apache/hadoop.
ARG BASE=landfall.invalid/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
ENV PATH=/opt/hadoop/bin:${PATH} HADOOP_CONF_DIR=/opt/hadoop/etc/hadoop
VOLUME /data
ENTRYPOINT ["/opt/hadoop/bin/start"]
HEALTHCHECK --interval=10s --timeout=10s --start-period=10m --retries=6 CMD ["/opt/hadoop/bin/healthy"]
