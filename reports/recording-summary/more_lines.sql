-- A row if bad_lines does not list all.
SELECT sum(rows_rejected) AS number FROM files HAVING sum(rows_rejected) > 100
