# Logins at other people's brokers and schema registries.
version: "3.8"

services:
  collect:
    environment:
      LANDFALL_TOPIC_LOGINS_FILE: /run/secrets/topic-logins
    secrets:
      - {source: topic-logins, uid: "10001", mode: 0400}

secrets:
  topic-logins:
    name: landfall-topic-logins-${HASH_TOPIC_LOGINS}
    file: ${LANDFALL_TOPIC_LOGINS_FILE}
