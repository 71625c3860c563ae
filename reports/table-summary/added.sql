-- The columns that have totals. Prices, ratios and readings have only means.
SELECT channel_no FROM figures WHERE adds_up
