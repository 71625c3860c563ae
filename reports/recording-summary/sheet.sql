SELECT flight_sheet AS number FROM fields WHERE flight_sheet IS NOT NULL
