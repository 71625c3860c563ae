apiVersion: v3.1.0
kind: DataContract
id: stock
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: item, logicalType: string, required: true, primaryKey: true}
      - {name: counted, logicalType: date}
      - {name: pieces, logicalType: integer}
customProperties:
  - property: landfall.publish
    value: {sameKey: last, files: [csv], month: counted}
