-- A row if the period before has rows.
SELECT previous_from, previous_to FROM sums_about WHERE previous_from IS NOT NULL
