-- No row if the contract names no quantity.
SELECT quantity FROM heads WHERE quantity IS NOT NULL
