-- The day of the recording, or its first and last. No row if it has only times of day.
SELECT array_join(array_distinct(array(date_format(begins, day_pattern), date_format(ends, day_pattern))), ' – ') AS days
FROM recording WHERE NOT undated
