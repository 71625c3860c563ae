apiVersion: v3.2.0
kind: DataContract
id: lifts
version: 1.0.0
schema:
  - name: rows
    properties:
      - {name: t, logicalType: number}
      - {name: load, logicalType: number}
customProperties:
  - property: landfall.parameters
    value: [{name: Rating, need: required, atMost: 900}]
  - property: landfall.limits
    value: [{figure: 'MAX([load])', atMost: '0.5 * [Rating]'}]
  - property: landfall.report
    value: {form: recording-summary, columns: {time: t}, onSeal: false}
