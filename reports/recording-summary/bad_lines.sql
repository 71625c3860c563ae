SELECT file, line, explanation AS reason FROM rejects ORDER BY file, line LIMIT 100
