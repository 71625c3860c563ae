apiVersion: v3.1.0
kind: DataContract
id: sales
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: day, logicalType: date, required: true}
      - {name: shop, logicalType: string, required: true}
      - {name: amount, logicalType: number, physicalType: 'decimal(10,2)', required: true, logicalTypeOptions: {minimum: 0}}
customProperties:
  - property: landfall.publish
    value: {files: [xlsx, csv, parquet]}
  - property: landfall.report
    value: {form: table-summary, columns: {time: day, category: shop}, options: {plots: amount}, onSeal: false}
