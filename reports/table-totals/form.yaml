# Totals of any table by month, sender and category. Drafted contracts name it. docs/reference/reports/table-totals.md explains its tables.
title:
  en: "{{report.title}}: totals"
  ru: "{{report.title}}: итоги"
fileName: "{{report.title}} {{report.from_day}} – {{report.to_day}}"

columns:
  time: {type: time}

formats:
  number: "#,##0"
  rejected: "#,##0"
  left_out: "#,##0"
  total: "#,##0.*"
  previous: "#,##0.*"
  lowest: "#,##0.*"
  mean: "#,##0.*"
  highest: "#,##0.*"
  share: "0.0"
  change: "+#,##0.0;−#,##0.0"

charts:
  months: {kind: columns, data: sums_by_month, x: name, y: total, names: {total: {en: Total, ru: Итого}}, yTitle: "{{sums.name}}", height: 5}
  days: {kind: columns, data: sums_by_day, x: name, y: total, names: {total: {en: Total, ru: Итого}}, xTitle: {en: Day, ru: Число месяца}, yTitle: "{{sums.name}}", height: 5}
  categories: {kind: columns, data: first_categories, x: name, y: total, names: {total: {en: Total, ru: Итого}}, yTitle: "{{sums.name}}", height: 5}
