apiVersion: v3.1.0
kind: DataContract
id: parcels
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: sent, logicalType: timestamp, logicalTypeOptions: {format: "yyyy-MM-dd'T'HH:mmXXX", timezone: true}}
      - {name: pieces, logicalType: integer}
      - {name: fee, logicalType: integer, customProperties: [{property: landfall.formula, value: '[pieces] * 5'}]}
