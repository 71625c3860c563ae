CREATE VIEW result AS SELECT *, water + oil AS total, parameter('plan.field') AS field FROM input;

CREATE VIEW rejected AS SELECT _row, 'dry' AS rule, site || ' gave nothing' AS message FROM result WHERE total = 0;

CREATE VIEW sites AS SELECT site, sum(oil)::BIGINT AS oil FROM result WHERE total > 0 GROUP BY site;
