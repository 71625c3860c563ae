-- The columns with too many currencies or units for a total of each.
SELECT remark FROM heads WHERE remark IS NOT NULL ORDER BY figure_no
