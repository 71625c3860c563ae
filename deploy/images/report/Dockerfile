# Spark: `report` (the report service), `master`, `worker` or `history` (the history server).
ARG BASE=landfall.invalid/base
FROM ${BASE}
# LibreOffice prints reports as PDF. A base that has it needs no packages.
USER 0
RUN command -v soffice >/dev/null || { \
      apt-get update \
   && apt-get install -y --no-install-recommends libreoffice-writer-nogui libreoffice-calc-nogui fonts-liberation \
   && rm -rf /var/lib/apt/lists/*; \
    }
USER 10001:10001
ADD lib.tar rootfs.tar /
ENV SPARK_HOME=/opt/spark SPARK_SCALA_VERSION=2.13 HADOOP_CONF_DIR=/opt/hadoop/etc/hadoop
VOLUME /data
ENTRYPOINT ["/opt/spark/bin/start"]
CMD ["report"]
