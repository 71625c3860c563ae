SELECT position, label AS title, with_value, all_rows - with_value AS without, try_divide(100 * with_value, all_rows) AS percent
FROM completeness JOIN column_labels USING (column_name) ORDER BY position
