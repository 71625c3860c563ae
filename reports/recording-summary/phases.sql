-- Rows beside one another with the same name are one phase.
WITH numbered AS (
  SELECT *, sum(begins_phase) OVER (ORDER BY time, _row ROWS UNBOUNDED PRECEDING) AS phase_no
  FROM (SELECT time, _row, phase, speed, height, CASE WHEN lag(phase) OVER (ORDER BY time, _row) <=> phase THEN 0 ELSE 1 END AS begins_phase
        FROM rows WHERE phase IS NOT NULL)
)
SELECT phase_no, phase AS name, min(time) AS begins, max(time) AS ends, max(time) - min(time) AS lasted,
       max(speed) AS top_speed, min_by(height, time) AS height_begins, max_by(height, time) AS height_ends, count(*) OVER () AS all_phases
FROM numbered GROUP BY phase_no, phase ORDER BY phase_no LIMIT 200
