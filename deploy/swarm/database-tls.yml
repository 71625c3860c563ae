# PostgreSQL with the certificate. It takes no connection from the network without TLS.
version: "3.8"

services:
  database:
    # PostgreSQL wants a key that only its user can read, and that user's id differs between images.
    entrypoint:
      - sh
      - -ec
      - |
        install -m 600 /run/secrets/tls /tmp/tls.pem
        printf 'local all all trust\nhostssl all all all scram-sha-256\n' >/tmp/hba.conf
        exec docker-entrypoint.sh "$$@" -c ssl=on -c ssl_cert_file=/tmp/tls.pem -c ssl_key_file=/tmp/tls.pem -c hba_file=/tmp/hba.conf
      - start
    secrets: [tls]
