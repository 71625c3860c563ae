-- The mean stands for the total of a column that does not add up. No row if all is of one day.
SELECT channel_no, CAST(time AS DATE) AS day, if(adds_up, sum(reading), avg(reading)) AS total
FROM exact JOIN column_labels USING (channel_no)
WHERE time IS NOT NULL AND EXISTS (SELECT * FROM period WHERE first_day < last_day)
GROUP BY 1, 2, adds_up ORDER BY channel_no, day
