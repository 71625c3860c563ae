apiVersion: v3.1.0
kind: DataContract
id: scrap
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: n, logicalType: integer}
