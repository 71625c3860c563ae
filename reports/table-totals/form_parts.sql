-- A fixed form has a chapter for each number, and then for each sender.
SELECT DISTINCT part_no, concat_ws(': ', sender, figure) AS name FROM form_lines ORDER BY part_no
