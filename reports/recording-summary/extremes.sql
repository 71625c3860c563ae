-- The extremes of each channel in each phase, with speed and height at the moment of the highest.
SELECT phase_no, channel_no, channel, unit, digits, e.lowest, e.highest.reading AS highest, e.highest.time AS highest_at,
       e.highest.speed AS speed, e.highest.height AS height
FROM (SELECT p.phase_no, channel_no, min(reading) AS lowest,
             max(struct(reading, -unix_micros(CAST(time AS TIMESTAMP)) AS earlier, time, speed, height))
               FILTER (WHERE reading IS NOT NULL) AS highest
      FROM readings JOIN phases p ON time BETWEEN p.begins AND p.ends GROUP BY ALL) e
JOIN channels USING (channel_no)
ORDER BY phase_no, channel_no
