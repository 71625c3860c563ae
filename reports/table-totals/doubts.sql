-- What may make the figures incomplete. The other remarks only explain them.
SELECT remark FROM warnings
UNION ALL SELECT remark FROM omitted_rows WHERE reason NOT IN ('compared', 'corrected', 'earlier', 'moved', 'replaced', 'zone')
