SELECT phase_no, phase AS name, min(time) AS begins, max(time) AS ends, max(time) - min(time) AS lasted,
       max(speed) AS top_speed, min_by(height, time) AS height_begins, max_by(height, time) AS height_ends, count(*) OVER () AS all_phases
FROM numbered GROUP BY phase_no, phase ORDER BY phase_no LIMIT 200
