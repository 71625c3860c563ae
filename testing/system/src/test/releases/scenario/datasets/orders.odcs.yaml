apiVersion: v3.1.0
kind: DataContract
id: orders
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: item, logicalType: string, required: true}
      - {name: day, logicalType: date, required: true}
      - {name: amount, logicalType: number, physicalType: 'decimal(10,2)', required: true}
customProperties:
  - {property: landfall.reading, value: ask}
  - {property: landfall.filePattern, value: ['*.csv', '*.xlsx']}
  - property: landfall.senders
    value: [{name: North}, {name: South}]
