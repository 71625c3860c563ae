apiVersion: v3.1.0
kind: DataContract
id: doors
version: 1.0.0
status: active
servers:
  - server: sensors
    type: kafka
    host: landfall
    customProperties: [{property: landfall.topic, value: doors}, {property: landfall.closes, value: 2s}]
schema:
  - name: rows
    properties:
      - {name: seen, logicalType: timestamp}
      - {name: open, logicalType: boolean}
customProperties:
  - {property: landfall.format, value: json-lines}
