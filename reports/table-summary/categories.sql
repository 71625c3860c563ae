-- The 40 categories with the largest totals or means, and one row for all others.
WITH totals AS (
  SELECT channel_no, coalesce(category, '–') AS category, count(reading) AS number, sum(reading) AS total
  FROM exact WHERE (SELECT count(category) FROM rows) > 0 GROUP BY channel_no, coalesce(category, '–')
), ranked AS (
  SELECT *, least(41, row_number() OVER (PARTITION BY channel_no ORDER BY if(adds_up, total, try_divide(total, number)) DESC NULLS LAST, category)) AS place
  FROM totals JOIN (SELECT channel_no, digits, adds_up FROM figures) USING (channel_no)
)
SELECT channel_no,
       CASE WHEN count(*) = 1 THEN max(category) ELSE if(r.language = 'ru', 'Прочие', 'Others') || ' (' || count(*) || ')' END AS category,
       sum(number) AS number, sum(total) AS total, sum(total) / sum(number) AS mean, digits
FROM ranked CROSS JOIN report r
GROUP BY channel_no, place, digits, r.language ORDER BY channel_no, place
