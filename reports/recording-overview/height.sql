-- No row if the contract names no such column.
SELECT if(unit = '', '', ', ' || unit) AS height_unit FROM column_labels WHERE array_contains(roles, 'height')
