apiVersion: v3.1.0
kind: DataContract
id: trials
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: day, logicalType: date}
      - {name: speed, logicalType: integer}
customProperties:
  - property: landfall.report
    value: {form: table-summary, columns: {time: day}}
