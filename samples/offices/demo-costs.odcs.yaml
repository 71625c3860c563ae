# Each office fills in the same form. docs/reference/datasets/contracts.md explains every key.
apiVersion: v3.1.0
kind: DataContract
id: demo-costs
name: Office costs
version: 1.0.0
status: active

schema:
  - name: rows
    properties:
      - {name: indicator, physicalName: Indicator, logicalType: string}
      - {name: line_code, physicalName: Line code, logicalType: string}
      - {name: plan, physicalName: Plan, logicalType: integer}
      - {name: actual, physicalName: Actual, logicalType: integer}
      - {name: of_plan, physicalName: "% of plan", logicalType: number}
      - name: office
        physicalName: Office
        logicalType: string
        customProperties: [{property: landfall.fromTitle, value: Office}]
      - name: period
        physicalName: Period
        logicalType: date
        customProperties: [{property: landfall.fromTitle, value: for}]

customProperties:
  - property: landfall.reading
    value: ask
  - property: landfall.series
    value: {kind: additions, date: title, dateColumn: period}
  - property: landfall.filePattern
    value: ["**.xlsx"]
  - property: landfall.format
    value: xlsx
  - property: landfall.csv
    value: {skipLines: 3}
  - property: landfall.senders  # without until, each month since the samples' March would be missing
    value:
      - {name: North, column: office, equalTo: North, until: 2026-03}
      - {name: South, column: office, equalTo: South, until: 2026-03}
      - {name: East, column: office, equalTo: East, until: 2026-03}
      - {name: West, column: office, equalTo: West, until: 2026-03}
  - property: landfall.fixedForm
    value:
      by: [indicator, line_code]
      lines: ["Wages, 110", "Rent, 120", "Transport, 130", "Advertising, 140", "Supplies, 150", "Total costs, 200"]
      headline: {line: "Total costs, 200"}
      formulas:
        - "[200] = SUM([110], [120], [130], [140], [150])"
        - "[of_plan] = ROUND([actual] / [plan] * 100, 1)"
  - property: landfall.overview
    value: {sums: [plan, actual], category: office, total: actual}
  - property: landfall.report
    value: {form: consolidated, onChange: true, outbox: fileName, columns: {time: period}}
