WITH incomplete AS (
  SELECT DISTINCT position FROM completeness_by_file WHERE with_value < all_rows ORDER BY position LIMIT 40
)
SELECT file, c.title, 100 - try_divide(100 * f.with_value, all_rows) AS missing
FROM completeness_by_file f JOIN incomplete USING (position) JOIN columns c USING (position)
WHERE (SELECT count(DISTINCT file) FROM completeness_by_file) > 1
ORDER BY file, position
