-- A text that is missing leaves a line to write on.
SELECT coalesce(report_no, '______') AS report_no, coalesce(aim, repeat('_', 70)) AS aim, coalesce(conclusion, repeat('_', 70)) AS conclusion
FROM fields
