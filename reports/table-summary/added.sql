-- The columns that have totals. Prices, ratios and readings have only means.
SELECT figure_no FROM figures WHERE adds_up
