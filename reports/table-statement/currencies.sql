-- Each has its own months and total; its first column ties them to it. Quantities of several units have no common total.
SELECT currency_no, coalesce(', ' || currency, '') AS suffix, if(count(DISTINCT unit_no) = 1, sum(quantity), NULL) AS quantity
FROM items GROUP BY currency_no, currency ORDER BY currency_no = 0, currency_no
