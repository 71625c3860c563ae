-- A row if any column adds up. Otherwise the total is the number of rows, which needs no second column.
SELECT has_sums FROM sums_about WHERE has_sums
