SELECT year(time) AS year, month(time) AS month, count(*) AS number, sum(v1) / count(v1) AS mean, min(v1) AS lowest,
       max(v1) AS highest, sum(v2) / count(v2) AS other, max(v3) AS last
FROM rows GROUP BY year(time), month(time) ORDER BY year, month
