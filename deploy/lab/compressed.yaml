# The contract of a compressed topic; the lab puts in the name of each codec.
apiVersion: v3.1.0
kind: DataContract
id: numbers-CODEC
version: 1.0.0
status: active
servers:
  - server: lab
    type: kafka
    host: landfall
    customProperties:
      - {property: landfall.topic, value: numbers-CODEC}
      - {property: landfall.closes, value: 2s}
schema:
  - name: numbers
    properties:
      - {name: run, logicalType: integer}
      - {name: "n", logicalType: integer}
customProperties:
  - {property: landfall.format, value: json-lines}
