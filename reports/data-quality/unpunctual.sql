SELECT e.name, e.sender, e.from_day, e.due, date_trunc('SECOND', e.last_arrived) AS last_arrived,
       CASE WHEN r.language = 'ru' THEN CASE e.state WHEN 'late' THEN 'с опозданием' ELSE concat('нет ', e.wanted - e.arrived) END
            ELSE CASE e.state WHEN 'late' THEN 'late' ELSE concat(e.wanted - e.arrived, ' missing') END END AS state
FROM expected e CROSS JOIN report r WHERE e.state IN ('late', 'missing') ORDER BY e.from_day, e.name LIMIT 500
