# What fetches rows from APIs and topics.
ARG BASE=landfall.invalid/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
VOLUME /data
ENTRYPOINT ["/opt/collect/bin/start"]
