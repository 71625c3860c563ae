-- The 40 categories with the largest totals or means, and one row for all others.
WITH totals AS (
  SELECT figure_no, coalesce(category, '–') AS category, count(value) AS number, sum(value) FILTER (WHERE replaced_on IS NULL) AS total,
         sum(weighted) AS weighted, sum(weight) AS weight
  FROM exact WHERE (SELECT count(category) FROM rows) > 0 GROUP BY figure_no, coalesce(category, '–')
), ranked AS (
  SELECT *, least(41, row_number() OVER (PARTITION BY figure_no ORDER BY if(adds_up, total, try_divide(weighted, weight)) DESC NULLS LAST, category)) AS place
  FROM totals JOIN (SELECT figure_no, digits, adds_up FROM figures) USING (figure_no)
)
SELECT figure_no,
       CASE WHEN count(*) = 1 THEN max(category) ELSE if(r.language = 'ru', 'Прочие', 'Others') || ' (' || count(*) || ')' END AS category,
       sum(number) AS number, sum(total) AS total,
       try_divide(try_cast(sum(weighted) AS DECIMAL(32, 12)), try_cast(sum(weight) AS DECIMAL(30, 8))) AS mean, digits
FROM ranked CROSS JOIN report r
GROUP BY figure_no, place, digits, r.language ORDER BY figure_no, place
