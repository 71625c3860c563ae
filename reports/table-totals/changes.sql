-- The months that can be compared with the month before.
SELECT sum_no FROM sums_by_month WHERE change IS NOT NULL
