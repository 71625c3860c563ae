-- One row for each figure. Its first column ties categories and charts to it. The casts keep ten decimals of the mean.
SELECT figure_no, name, adds_up, count(value) AS number,
       sum(value) FILTER (WHERE adds_up AND replaced_on IS NULL) AS total,
       try_divide(try_cast(sum(weighted) AS DECIMAL(32, 12)), try_cast(sum(weight) AS DECIMAL(30, 8))) AS mean,
       min(value) AS lowest, max(value) AS highest,
       CASE WHEN bool_and(value = floor(value)) THEN 0 WHEN max(abs(value)) < 0.1 THEN 6 ELSE 2 END AS digits
FROM exact JOIN heads USING (figure_no) WHERE remark IS NULL GROUP BY figure_no, name, adds_up ORDER BY figure_no
