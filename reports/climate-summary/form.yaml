# Monthly figures for each station, after WMO's CLIMAT. docs/reference/reports/own-forms.md explains every key.
title:
  en: "Climate summary: {{report.title}}"
  ru: "Климатическая сводка: {{report.title}}"

# Columns that have another name in each dataset; the queries call them so.
columns:
  time: {type: time, required: true}
  station: {type: text}
  temperature: {type: number}      # readings, or the highest and the lowest of each day:
  temperatureMax: {type: number}
  temperatureMin: {type: number}
  precipitation: {type: number}
  wind: {type: number}
  weather: {type: text}

options:
  stationName: {type: text, standard: "–"}   # if there is no column for it

formats:
  mean: "0.0"
  lowest: "0.0"
  highest: "0.0"
  precipitation: "0.0"
  most: "0.0"
  wind: "0.0"
  storm: "0.0"

charts:
  temperature:
    kind: lines
    data: months
    x: month
    y: [lowest, highest, mean]
    names:
      highest: {en: highest, ru: максимальная}
      mean: {en: mean, ru: средняя}
      lowest: {en: lowest, ru: минимальная}
    yTitle: "°C"
    height: 5.5
  precipitation:
    kind: columns
    data: months
    x: month
    y: precipitation
    yTitle: {en: mm, ru: мм}
    height: 4.5
