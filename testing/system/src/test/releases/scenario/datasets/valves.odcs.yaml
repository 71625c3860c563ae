apiVersion: v3.1.0
kind: DataContract
id: valves
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: t, logicalType: number}
      - {name: pressure, physicalName: 'Pressure [bar]', logicalType: number, customProperties: [{property: landfall.unit, value: bar}]}
customProperties:
  - {property: landfall.reading, value: ask}
  - property: landfall.report
    value: {form: recording-summary, columns: {time: t}, onSeal: false}
