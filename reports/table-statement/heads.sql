-- What the dataset calls the columns.
SELECT max(label) FILTER (WHERE array_contains(roles, 'item')) AS item,
       max(label_and_unit) FILTER (WHERE array_contains(roles, 'quantity')) AS quantity,
       max(label_and_unit) FILTER (WHERE array_contains(roles, 'amount')) AS amount
FROM column_labels
