-- A line for each currency, month, item and unit of its quantity. Of last values, only each sender's last ones are listed.
WITH entries AS (
  SELECT time, item, _numbers.amount AS a, _numbers.quantity AS q,
         if(_numbers.amount.replaced_on IS NULL, _numbers.amount.value, NULL) AS amount,
         if(_numbers.quantity.replaced_on IS NULL, _numbers.quantity.value, NULL) AS quantity
  FROM summed_rows
)
SELECT coalesce(a.unit_no, 0) AS currency_no, trunc(time, 'MM') AS month, concat_ws(', ', coalesce(item, '–'), q.unit) AS name,
       q.unit_no, q.unit, a.unit AS currency, CAST(max(time) AS DATE) AS last_day, sum(quantity) AS quantity, sum(amount) AS amount
FROM entries WHERE coalesce(a.replaced_on, q.replaced_on) IS NULL OR coalesce(amount, quantity) IS NOT NULL
GROUP BY ALL ORDER BY 1, 2, 3, 4
