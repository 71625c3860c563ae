# Lets people reach PostgreSQL from other machines.
version: "3.8"
services:
  database:
    ports: [{target: 5432, published: "${LANDFALL_POSTGRES_PORT}", mode: host}]
