-- The columns that get a chapter: those with a chart or with categories.
SELECT figure_no FROM days UNION SELECT figure_no FROM categories
