SELECT trunc(time, 'MM') AS month, coalesce(item, '–') AS name, CAST(max(time) AS DATE) AS last_day,
       sum(quantity) AS quantity, sum(amount) AS amount
FROM rows GROUP BY 1, 2 ORDER BY 1, 2
