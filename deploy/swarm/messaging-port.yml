# Lets programs on other machines use the topics with data, with TLS and a password.
version: "3.8"

services:
  kafka:
    ports: [{target: 9094, published: "${KAFKA_PORT}", mode: host}]
    secrets: [tls, kafka-password]
    # At each login, Kafka looks up the name of its own address. A silent name server would block a network thread for 10 s.
    environment: {RES_OPTIONS: "timeout:1 attempts:1"}
  # gives that user its permissions; until then it has none
  deployer:
    environment: {LANDFALL_KAFKA_USER: client}

secrets:
  kafka-password:
    name: landfall-kafka-password-${HASH_KAFKA_PASSWORD}
    file: ${KAFKA_PASSWORD_FILE}
