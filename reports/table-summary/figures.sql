-- One row for each column with numbers. Its first column ties categories and charts to it.
SELECT channel_no, label_and_unit AS name, adds_up, count(reading) AS number,
       if(adds_up, sum(reading), NULL) AS total, sum(reading) / count(reading) AS mean, min(reading) AS lowest, max(reading) AS highest,
       CASE WHEN bool_and(reading = floor(reading)) THEN 0 WHEN max(abs(reading)) < 0.1 THEN 6 ELSE 2 END AS digits
FROM exact JOIN column_labels USING (channel_no) GROUP BY channel_no, label_and_unit, adds_up ORDER BY channel_no
