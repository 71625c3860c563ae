-- Each row once for each chosen column. A figure is a column in one of its currencies or units.
SELECT 1000 * n.channel_no + n.unit_no AS figure_no, time, category, n.value, n.weighted, n.weight, n.replaced_on
FROM (SELECT time, category, explode(_channels) AS n FROM summed_rows)
