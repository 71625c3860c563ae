apiVersion: v3.2.0
kind: DataContract
id: fees
version: 1.0.0
schema:
  - name: rows
    properties:
      - {name: day, logicalType: date}
      - {name: item, logicalType: string}
      - {name: side, logicalType: string}
      - name: amount
        logicalType: integer
        customProperties:
          - {property: landfall.sign, value: {column: side, negative: [Debit], positive: [Credit]}}
customProperties:
  - {property: landfall.series, value: additions}
  - {property: landfall.unusual, value: ignore}
  - {property: landfall.overview, value: {sums: [amount]}}
