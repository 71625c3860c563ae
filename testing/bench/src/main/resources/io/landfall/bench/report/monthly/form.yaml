# The report of ./landfall bench report.
title: "Months"
columns:
  time: {type: time, required: true}
