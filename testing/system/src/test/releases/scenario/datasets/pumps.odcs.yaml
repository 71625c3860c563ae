apiVersion: v3.1.0
kind: DataContract
id: pumps
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: t, logicalType: number}
      - {name: kpa, logicalType: number}
      - {name: bar, logicalType: number, customProperties: [{property: landfall.formula, value: '[kpa] / 100'}]}
customProperties:
  - property: landfall.limits
    value: [{column: bar, atMost: 6}]
  - property: landfall.report
    value: {form: recording-summary, columns: {time: t}, onSeal: false}
