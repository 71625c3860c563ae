# Keeps the streaming job running, and holds its jar. Also has the commands, the nightly backup and the mount of the cloud folder.
ARG BASE=landfall.invalid/base
FROM ${BASE}
USER 0
RUN command -v rclone >/dev/null || { \
      apt-get update \
   && apt-get install -y --no-install-recommends rclone fuse3 \
   && rm -rf /var/lib/apt/lists/*; \
    }
USER 10001:10001
ADD lib.tar rootfs.tar /
VOLUME /data
ENTRYPOINT ["/opt/deployer/bin/start"]
