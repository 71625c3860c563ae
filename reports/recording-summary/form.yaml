# A recording of a measuring system, such as a test drive or a flight. docs/reference/reports/own-forms.md explains every key.
title:
  en: "Recording: {{report.title}}, {{recording.started}}"
  ru: "Запись: {{report.title}}, {{recording.started}}"
fileName:
  en: "Report {{report.title}}, {{source.name}}"
  ru: "Протокол {{report.title}}, {{source.name}}"

# Columns that have another name in each dataset; the queries call them so.
columns:
  time: {type: time, required: true}
  date: {type: time}         # the day, if time is a time of day
  phase: {type: text}        # names the part of the recording, such as climb or landing
  speed: {type: number}
  height: {type: number}

options:
  plots: {type: channels}   # what is drawn and listed; unless chosen, six that have limits or vary

# Texts that a companion gives, or a person types on the page.
fields:
  report_no:
    title: {en: Report number, ru: Номер протокола}
    keys: [number, "no", номер, №, протокол, протокол №]
  flight_sheet:
    title: {en: Flight sheet number, ru: Номер полётного листа}
    keys: [flight sheet no, sheet, sheet number, sheet no, list number, list no, list nomer, list номер, list №,
           полётный лист, полётный лист №, полётный лист номер, № полётного листа, лист, лист номер, номер листа]
  aim:
    title: {en: Aim, ru: Цель}
    keys: [purpose, objective, цель полёта, цель испытания, цель испытаний]
  conclusion:
    title: {en: Conclusion, ru: Заключение}
    keys: [conclusions, вывод, выводы]

formats:
  begins: "{{recording.pattern}}"
  ends: "{{recording.pattern}}"
  lasted: "{{recording.pattern}}"
  lowest_at: "{{recording.pattern}}"
  highest_at: "{{recording.pattern}}"
  peak_at: "{{recording.pattern}}"
  worst_at: "{{recording.pattern}}"
  measured: "0.#"
  longest_gap_s: "0.######"
  changed_at: "{{recording.pattern}}"
  speed: "0.0"
  top_speed: "0.0"
  height: "0"
  height_begins: "0"
  height_ends: "0"

charts:
  channel:
    kind: time
    data: history
    x: time
    y: reading
    names: {reading: "{{drawn.name_and_unit}}"}
    yTitle: "{{drawn.unit}}"
    xTitle: {en: "Time{{run_summary.time_unit}}", ru: "Время{{run_summary.time_unit}}"}
    limits: bounds
    extremes: true
    bands: phases
    height: 5.5
