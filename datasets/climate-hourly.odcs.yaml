# Hourly climate normals of one station. docs/reference/datasets/contracts.md explains every key.
apiVersion: v3.1.0
kind: DataContract
id: climate-hourly
name: Hourly climate normals
version: 1.0.0
status: active
domain: climate
description:
  purpose: Hourly climate normals of one station, for the monthly climate summary.
  limitations: The files name no station; the report's option stationName does.
authoritativeDefinitions:
  - url: https://www.ncei.noaa.gov/products/land-based-station/us-climate-normals
    type: businessDefinition
    description: NOAA US Climate Normals

schema:
  - name: normals
    logicalType: object
    dataGranularityDescription: One row an hour.
    properties:
      - name: time
        physicalName: date
        businessName: Local time
        logicalType: timestamp
        required: true
        logicalTypeOptions:
          format: yyyy-MM-dd'T'HH:mm:ss
          timezone: false
      - name: pressure
        businessName: Air pressure
        logicalType: number
        physicalType: decimal(6,1)
        required: true
        logicalTypeOptions: {minimum: 850, maximum: 1100}
        customProperties: [{property: landfall.unit, value: hPa}]
      - name: temperature
        businessName: Temperature
        logicalType: number
        physicalType: decimal(5,1)
        required: true
        logicalTypeOptions: {minimum: -90, maximum: 60}
        customProperties: [{property: landfall.unit, value: °C}]
      - name: wind
        businessName: Wind
        logicalType: number
        physicalType: decimal(5,1)
        required: true
        logicalTypeOptions: {minimum: 0, maximum: 115}
        customProperties: [{property: landfall.unit, value: m/s}]

customProperties:
  - property: landfall.publish
    value: {files: [xlsx]}
  - property: landfall.report
    value:
      form: climate-summary
      title: {ru: Часовые климатические нормы}
      labels:
        time: {ru: Местное время}
        pressure: {ru: Давление (гПа)}
        temperature: {ru: Температура (°C)}
        wind: {ru: Ветер (м/с)}
      columns:
        time: time
        temperature: temperature
        wind: wind
      options:
        stationName: Seattle
