# The local chat, for tests without Telegram.
ARG BASE=landfall.invalid/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
ENTRYPOINT ["/opt/chat/bin/start"]
