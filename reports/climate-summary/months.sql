-- Every month between the first and the last with data. CLIMAT gives a mean only if at most ten days are missing and
-- fewer than five in a row, and a sum only if no day is missing.
SELECT c.station, date_format(c.month, if(language = 'ru', 'MM.yyyy', 'yyyy-MM')) AS month, coalesce(g.days, 0) AS days,
       coalesce(g.missing, day(last_day(c.month))) AS missing,
       CASE WHEN g.missing <= 10 AND g.longest < 5 THEN f.sum_of_means / f.means END AS mean, f.lowest, f.highest,
       CASE WHEN g.missing = 0 THEN f.precipitation END AS precipitation,
       CASE WHEN r.wettest.amount > 0 THEN r.wettest.day END AS wettest, r.wettest.amount AS most,
       CASE WHEN g.missing <= 10 AND g.longest < 5 THEN f.sum_of_winds / f.winds END AS wind, f.storm, w.weather
FROM (SELECT station, explode(sequence(first, last, INTERVAL 1 MONTH)) AS month
      FROM (SELECT DISTINCT station FROM figures) CROSS JOIN (SELECT min(month) AS first, max(month) AS last FROM figures)) c
CROSS JOIN report
LEFT JOIN gaps g ON g.station = c.station AND g.month = c.month
LEFT JOIN figures f ON f.station = c.station AND f.month = c.month
LEFT JOIN words w ON w.station = c.station AND w.month = c.month
LEFT JOIN (SELECT station, month, max(struct(amount, -unix_date(day) AS earlier, day)) AS wettest
           FROM rain GROUP BY station, month) r ON r.station = c.station AND r.month = c.month
ORDER BY c.station, c.month
