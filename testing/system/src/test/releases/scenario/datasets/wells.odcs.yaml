apiVersion: v3.1.0
kind: DataContract
id: wells
version: 1.0.0
status: active
schema:
  - name: rows
    properties:
      - {name: site, logicalType: string}
      - {name: water, logicalType: integer}
      - {name: oil, logicalType: integer}
  - name: sites
customProperties:
  - property: landfall.companions
    value:
      files: [{name: plan, suffix: .yaml, required: true, parameters: [{key: field, required: true}]}]
