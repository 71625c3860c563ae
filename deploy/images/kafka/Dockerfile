# A Kafka broker and controller (KRaft).
ARG BASE=landfall.invalid/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
ENV PATH=/opt/kafka/bin:${PATH}
VOLUME /data
ENTRYPOINT ["/opt/kafka/bin/start"]
HEALTHCHECK --interval=10s --timeout=10s --start-period=10m --retries=6 CMD ["/opt/kafka/bin/healthy"]
