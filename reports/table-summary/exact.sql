-- Sums of decimals do not depend on the order of the rows.
SELECT channel_no, time, category, try_cast(reading AS DECIMAL(38, 12)) AS reading FROM readings
