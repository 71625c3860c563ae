# Several recordings beside one another: all of a dataset, or those of a period. docs/reference/reports/own-forms.md explains every key.
title:
  en: "Recordings: {{report.title}}, {{period.heading}}"
  ru: "Записи: {{report.title}}, {{period.heading}}"

columns:
  time: {type: time, required: true}
  date: {type: time}         # the day, if time is a time of day
  phase: {type: text}        # names the part of the recording, such as climb or landing
  speed: {type: number}
  height: {type: number}

options:
  plots: {type: channels}   # what is drawn and listed; unless chosen, six that have limits or vary

formats:
  begins: "{{whole.pattern}}"
  lasted: "{{whole.pattern}}"
  lowest_at: "{{whole.pattern}}"
  highest_at: "{{whole.pattern}}"
  top_speed: "0.0"
  top_height: "0"

charts:
  recording:
    kind: time
    data: history
    x: time
    y: reading
    xTitle: {en: "Time{{run_summary.time_unit}}", ru: "Время{{run_summary.time_unit}}"}
    limits: bounds
    bands: phases
    panels: name
    height: 15
