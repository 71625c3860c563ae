SELECT max(column_title) AS column_name, rule, count(*) AS number, min_by(explanation, line) AS example
FROM rejects GROUP BY rejects.column_name, rule ORDER BY number DESC, 1, rule LIMIT 100
