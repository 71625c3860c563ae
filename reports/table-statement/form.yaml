# A statement of amounts by month and item, as an Excel sheet with formulas. docs/reference/reports/excel-forms.md explains it.
title:
  en: "Statement: {{report.title}}, {{report.from_day}} to {{report.to_day}}"
  ru: "Ведомость: {{report.title}}, {{report.from_day}} – {{report.to_day}}"
outbox: fileName

columns:
  time: {type: time}
  item: {type: text}         # what is listed, such as a product
  quantity: {type: number}
  amount: {type: number}
