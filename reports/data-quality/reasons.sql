SELECT column_name, rule, count(*) AS number, min_by(explanation, line) AS example
FROM rejects GROUP BY column_name, rule ORDER BY number DESC, column_name, rule LIMIT 100
