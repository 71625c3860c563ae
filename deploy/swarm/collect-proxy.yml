# The password of the proxy for outgoing requests, for the collector.
version: "3.8"

services:
  collect:
    environment:
      LANDFALL_PROXY_PASSWORD_FILE: /run/secrets/proxy-password
    secrets:
      - {source: proxy-password, uid: "10001", mode: 0400}

secrets:
  proxy-password:
    name: landfall-proxy-password-${HASH_PROXY_PASSWORD}
    file: ${LANDFALL_PROXY_PASSWORD_FILE}
