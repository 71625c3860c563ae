-- The rows with the number of their phase.
SELECT *, sum(begins_phase) OVER (ORDER BY time, _row ROWS UNBOUNDED PRECEDING) AS phase_no
FROM (SELECT time, _row, phase, speed, height, CASE WHEN lag(phase) OVER (ORDER BY time, _row) <=> phase THEN 0 ELSE 1 END AS begins_phase
      FROM rows WHERE phase IS NOT NULL)
