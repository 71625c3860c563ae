# The Telegram bot.
ARG BASE=landfall.invalid/base
FROM ${BASE}
ADD lib.tar rootfs.tar /
VOLUME /data
ENTRYPOINT ["/opt/bot/bin/start"]
