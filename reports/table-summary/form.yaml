# Totals of any table with numbers, by category and by day. docs/reference/reports/own-forms.md explains every key.
title:
  en: "{{report.title}}: summary"
  ru: "{{report.title}}: сводка"

columns:
  time: {type: time}         # the day of a row
  category: {type: text}     # has totals for each of its values

options:
  plots: {type: channels}    # columns with numbers; the first six unless chosen

formats:
  total: "#,##0.*"
  number: "#,##0"
  rows_read: "#,##0"
  rows_stored: "#,##0"
  rows_rejected: "#,##0"
  mean: "#,##0.00"
  lowest: "#,##0.*"
  highest: "#,##0.*"

charts:
  by_day:
    kind: time
    data: days
    x: day
    y: total
    yTitle: "{{figures.name}}"
    height: 5.5
