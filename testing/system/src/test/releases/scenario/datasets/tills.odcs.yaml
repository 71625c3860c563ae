apiVersion: v3.2.0
kind: DataContract
id: tills
version: 1.0.0
schema:
  - name: rows
    properties:
      - {name: day, logicalType: date}
      - {name: item, logicalType: string}
      - {name: amount, logicalType: integer}
      - {name: due, logicalType: date}
customProperties:
  - {property: landfall.reading, value: ask}
  - {property: landfall.series, value: additions}
  - {property: landfall.oddValues, value: empty}
  - {property: landfall.unusual, value: ignore}
  - {property: landfall.overview, value: {sums: [amount]}}
  - property: landfall.figures
    value: [{name: Takings, formula: 'SUM([amount])'}]
