apiVersion: v3.1.0
kind: DataContract
id: invoices
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: id, logicalType: integer, required: true, primaryKey: true}
      - {name: day, logicalType: date, required: true}
      - {name: client, logicalType: string, required: true}
      - {name: amount, logicalType: number, physicalType: 'decimal(10,2)', required: true}
customProperties:
  - {property: landfall.reading, value: ask}
  - {property: landfall.series, value: overlapping}
  - {property: landfall.unusual, value: ignore}
  - property: landfall.marks
    value: [{mark: no-data, like: {text: Specimen, in: client}}]
  - property: landfall.report
    value: {form: table-totals, onSeal: false}
