# Daily weather of several stations. docs/reference/datasets/contracts.md explains every key.
apiVersion: v3.1.0
kind: DataContract
id: climate-daily
name: Daily climate
version: 1.0.0
status: active
domain: climate
description:
  purpose: Daily observations of weather stations, for the monthly climate summary.
  usage: Drop each delivery into inbox/climate-daily/; a corrected file under the same name replaces the old one.
  limitations: One row a station and day. Days without a row count as missing in the report.
authoritativeDefinitions:
  - url: https://www.ncei.noaa.gov/cdo-web/
    type: businessDefinition
    description: NOAA Climate Data Online

schema:
  - name: observations
    logicalType: object
    dataGranularityDescription: One row for each station and day.
    properties:
      - name: location
        businessName: Station
        logicalType: string
        required: true
        logicalTypeOptions:
          pattern: '\p{L}[\p{L} .''-]{0,79}'
      - name: date
        businessName: Day
        logicalType: date
        required: true
      - name: precipitation
        businessName: Precipitation
        logicalType: number
        physicalType: decimal(6,1)
        required: true
        logicalTypeOptions: {minimum: 0, maximum: 2000}
        customProperties: [{property: landfall.unit, value: mm}]
      - name: temp_max
        businessName: Highest temperature
        logicalType: number
        physicalType: decimal(5,1)
        required: true
        logicalTypeOptions: {minimum: -90, maximum: 60}
        customProperties: [{property: landfall.unit, value: °C}]
      - name: temp_min
        businessName: Lowest temperature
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
      - name: weather
        businessName: Weather
        logicalType: string
        required: true
        quality:
          - type: library
            metric: invalidValues
            arguments:
              validValues: [drizzle, fog, rain, snow, sun]
            mustBe: 0

customProperties:
  - property: landfall.publish
    value: {files: [xlsx]}
  - property: landfall.report
    value:
      form: climate-summary
      title: {ru: Суточные наблюдения}
      labels:
        location: {ru: Станция}
        date: {ru: День}
        weather: {ru: Погода}
        precipitation: {ru: Осадки (мм)}
        temp_max: {ru: Наибольшая температура (°C)}
        temp_min: {ru: Наименьшая температура (°C)}
        wind: {ru: Ветер (м/с)}
      columns:
        station: location
        time: date
        temperatureMax: temp_max
        temperatureMin: temp_min
        precipitation: precipitation
        wind: wind
        weather: weather
