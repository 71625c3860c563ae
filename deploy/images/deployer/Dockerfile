# Keeps the streaming job running, and holds its jar.
ARG BASE=landfall/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
VOLUME /data
ENTRYPOINT ["/opt/deployer/bin/start"]
