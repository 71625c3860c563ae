-- Only a column without gaps has 100.0 %, and only an empty one 0.0 %.
SELECT position, label AS title, with_value, all_rows - with_value AS without,
       CASE WHEN with_value IN (0, all_rows) THEN try_divide(100 * with_value, all_rows)
            ELSE greatest(0.1, least(99.9, 100 * with_value / all_rows)) END AS percent
FROM completeness JOIN column_labels USING (column_name) ORDER BY position
