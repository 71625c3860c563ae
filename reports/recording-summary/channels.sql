-- The extremes of each channel, and when each was first reached. A channel has the decimals that its readings need;
-- one with more than six is computed, and gets at least four significant digits.
SELECT channel_no, label AS channel, unit, label_and_unit AS name_and_unit,
       coalesce(declared, nullif(decimals, 7), least(12, greatest(3, 3 - floor(log10(greatest(-e.lowest.reading, e.highest.reading))))))
         AS digits,
       lowest.reading AS lowest, lowest.time AS lowest_at, highest.reading AS highest, highest.time AS highest_at
FROM (SELECT channel_no, max(digits) AS declared,
             max(CASE WHEN reading IS NULL OR rint(reading) = reading THEN 0
                      WHEN abs(rint(reading * 1e1) / (reading * 1e1) - 1) < 1e-14 THEN 1
                      WHEN abs(rint(reading * 1e2) / (reading * 1e2) - 1) < 1e-14 THEN 2
                      WHEN abs(rint(reading * 1e3) / (reading * 1e3) - 1) < 1e-14 THEN 3
                      WHEN abs(rint(reading * 1e4) / (reading * 1e4) - 1) < 1e-14 THEN 4
                      WHEN abs(rint(reading * 1e5) / (reading * 1e5) - 1) < 1e-14 THEN 5
                      WHEN abs(rint(reading * 1e6) / (reading * 1e6) - 1) < 1e-14 THEN 6 ELSE 7 END) AS decimals,
             min(struct(reading, time)) FILTER (WHERE reading IS NOT NULL) AS lowest,
             max(struct(reading, -unix_micros(CAST(time AS TIMESTAMP)) AS earlier, time))
               FILTER (WHERE reading IS NOT NULL) AS highest
      FROM readings GROUP BY channel_no) e
JOIN column_labels USING (channel_no)
ORDER BY channel_no
