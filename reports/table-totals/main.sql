-- The dataset's total, whose chapter has the chart and all details.
SELECT sum_no FROM sums WHERE sum_no = 1
