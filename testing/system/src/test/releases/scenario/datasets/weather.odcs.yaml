apiVersion: v3.1.0
kind: DataContract
id: weather
version: 1.0.0
status: active
servers:
  - server: archive
    type: api
    location: http://127.0.0.1:18095/v1/archive?latitude=55.75&longitude=37.62&start_date=2024-03-01&end_date=2024-03-03&daily=temperature_2m_max
    customProperties: [{property: landfall.every, value: 1d}]
schema:
  - name: rows
    properties:
      - {name: day, physicalName: time, logicalType: date}
      - {name: warmest, physicalName: temperature_2m_max, logicalType: number}
customProperties:
  - {property: landfall.format, value: json-array}
  - {property: landfall.rows, value: 'daily.*[*]'}
