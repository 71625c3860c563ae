-- What the dataset calls the columns. A number that has only one currency or unit names it here.
SELECT max(label) FILTER (WHERE array_contains(roles, 'item')) AS item,
       max(head) FILTER (WHERE array_contains(roles, 'quantity')) AS quantity,
       max(head) FILTER (WHERE array_contains(roles, 'amount')) AS amount
FROM (SELECT roles, label, coalesce(name, label_and_unit) || coalesce(if(unit_no = 0, ', ' || own.unit, NULL), '') AS head
      FROM column_labels LEFT JOIN summed_columns own USING (column_name))
