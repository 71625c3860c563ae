-- The total of each unit, where the quantities of a currency have several.
SELECT currency_no, unit, quantity
FROM (SELECT currency_no, unit_no, unit, sum(quantity) AS quantity, count(*) OVER (PARTITION BY currency_no) AS units
      FROM items WHERE unit_no > 0 GROUP BY currency_no, unit_no, unit)
WHERE units > 1 ORDER BY currency_no, unit_no
