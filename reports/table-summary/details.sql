-- The columns that get a chapter: those with a chart or with categories.
SELECT channel_no FROM days UNION SELECT channel_no FROM categories
