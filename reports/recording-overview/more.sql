-- A row if recordings does not list all.
SELECT number FROM whole WHERE number > 200
