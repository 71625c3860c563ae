-- A row if there is more than one month. A table of one month would only repeat the total.
SELECT true AS is_so FROM sums_by_month HAVING min(name) <> max(name)
