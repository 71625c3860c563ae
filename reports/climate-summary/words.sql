-- On how many days each kind of weather was reported, as one text a month. A Russian report translates the usual words.
SELECT station, month,
       array_join(transform(sort_array(collect_list(struct(-number AS fewer, word))), w -> w.word || ' ' || -w.fewer), ', ') AS weather
FROM (SELECT station, month, count(DISTINCT day) AS number,
             if(language = 'ru', decode(weather, 'sun', 'солнце', 'rain', 'дождь', 'drizzle', 'морось', 'snow', 'снег', 'fog', 'туман',
                                        weather), weather) AS word
      FROM readings_by_day CROSS JOIN report WHERE weather IS NOT NULL GROUP BY ALL)
GROUP BY station, month
