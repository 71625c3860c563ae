# ZooKeeper, which holds who leads Flink's cluster.
ARG BASE=landfall.invalid/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
ENV PATH=/opt/zookeeper/bin:${PATH}
VOLUME /data
ENTRYPOINT ["/opt/zookeeper/bin/start"]
HEALTHCHECK --interval=10s --timeout=10s --start-period=10m --retries=6 CMD ["/opt/zookeeper/bin/healthy"]
