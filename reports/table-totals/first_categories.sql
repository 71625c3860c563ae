-- The categories of the chart.
SELECT name, total FROM sums_by_category WHERE sum_no = 1 LIMIT 6
