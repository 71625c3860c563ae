-- The columns that get a chapter.
SELECT sum_no FROM sums_by_month CROSS JOIN several_months
UNION ALL SELECT sum_no FROM sums_by_sender UNION ALL SELECT sum_no FROM sums_by_category
