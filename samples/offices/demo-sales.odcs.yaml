# Each office sends its orders once a month. docs/reference/datasets/contracts.md explains every key.
apiVersion: v3.1.0
kind: DataContract
id: demo-sales
name: Office sales
version: 1.0.0
status: active

schema:
  - name: rows
    properties:
      - {name: order_number, physicalName: Order, logicalType: string, primaryKey: true, required: true}
      - {name: sold_on, physicalName: Sold on, logicalType: date, required: true}
      - {name: goods, physicalName: Goods, logicalType: string}
      - {name: pieces, physicalName: Pieces, logicalType: integer}
      - {name: revenue, physicalName: Revenue, logicalType: number, physicalType: "decimal(18,2)"}

customProperties:
  - property: landfall.reading
    value: ask
  - property: landfall.series  # a file that repeats orders waits for a decision
    value: additions
  - property: landfall.filePattern
    value: ["**.{csv,xlsx}"]
  - property: landfall.senders  # each has a folder of its name
    value: [{name: North}, {name: South}, {name: East}, {name: West}]
  - property: landfall.overview
    value: {sums: [revenue, pieces], category: goods, total: revenue}
  - property: landfall.report  # on request, and when a month is closed
    value: {form: table-totals, onSeal: false, outbox: fileName, columns: {time: sold_on}}
