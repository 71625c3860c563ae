apiVersion: v3.2.0
kind: DataContract
id: staff
version: 1.0.0
schema:
  - name: rows
    properties:
      - {name: period, logicalType: date}
      - {name: indicator, logicalType: string}
      - {name: code, logicalType: string}
      - {name: people, logicalType: integer}
customProperties:
  - {property: landfall.reading, value: ask}
  - {property: landfall.series, value: {kind: additions, date: rows}}
  - {property: landfall.overview, value: {sums: [people]}}
  - property: landfall.senders
    value: [{name: North}, {name: South}]
  - property: landfall.fixedForm
    value:
      by: [indicator, code]
      lines: ['Clerks, 110', 'Drivers, 120', 'Guards, 130', 'Staff, 200']
      averaged: ['Staff, 200']
      headline: {line: 'Staff, 200'}
      formulas: ['[200] = [110] + [120] + [130]']
