# A fixed form with the totals of all senders. It has no template: a sender's file lends the layout. See docs/reference/reports/consolidated.md.
title:
  en: "{{report.title}}: consolidated"
  ru: "{{report.title}}: свод"

columns:
  time: {type: time}
