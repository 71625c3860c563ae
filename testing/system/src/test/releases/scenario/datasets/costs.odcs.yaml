apiVersion: v3.1.0
kind: DataContract
id: costs
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: period, logicalType: date}
      - {name: indicator, logicalType: string}
      - {name: code, logicalType: string}
      - {name: actual, logicalType: integer}
customProperties:
  - {property: landfall.reading, value: ask}
  - {property: landfall.series, value: {kind: additions, date: rows}}
  - {property: landfall.overview, value: {sums: [actual]}}
  - property: landfall.senders
    value: [{name: North}, {name: South}]
  - property: landfall.fixedForm
    value:
      by: [indicator, code]
      lines: ['Wages, 110', 'Rent, 120', 'Costs, 200']
      formulas: ['[200] = [110] + [120]']
  - property: landfall.report
    value: {form: consolidated, columns: {time: period}, onSeal: false}
