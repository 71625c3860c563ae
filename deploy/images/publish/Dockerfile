# What publishes rows, and what answers questions about them.
ARG BASE=landfall.invalid/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
ENTRYPOINT ["/opt/publish/bin/start"]
