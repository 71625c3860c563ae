"""Turns a workbook into Parquet with fastexcel (calamine) and Polars.

Prints its process id when it is ready. Then reads one JSON request a line, and prints "done" after each.
"""

import json
import os
import sys

import fastexcel
import polars as pl

# Declared types spare fastexcel its pass to guess them.
CELL_TYPES = {
    "VARCHAR": "string",
    "BIGINT": "int",
    "DOUBLE": "float",
    "DECIMAL": "float",
    "BOOLEAN": "boolean",
    "DATE": "date",
    "TIMESTAMP": "datetime",
}


def convert(file, types, broken, good, bad):
    """`types` has the SQL type of each column; `broken` is SQL for a row's first broken rule, as column:rule."""
    cell_types = {name: CELL_TYPES[sql.partition("(")[0]] for name, sql in types.items()}
    # The eager reader borrows shared strings instead of copying one for each cell.
    cells = fastexcel.read_excel(file).load_sheet(0, dtypes=cell_types, eager=True)
    checked = pl.from_arrow(cells, rechunk=False).lazy().with_columns(broken=pl.sql_expr(broken)).collect().lazy()
    reason = pl.col("broken")
    good_rows = checked.filter(reason.is_null()).select(
        pl.sql_expr(f'CAST("{name}" AS {sql})') for name, sql in types.items()
    )
    bad_rows = checked.filter(reason.is_not_null()).select(
        *types, reason.str.split_exact(":", 1).struct.rename_fields(["column", "rule"]).struct.unnest()
    )
    pl.collect_all(
        [
            good_rows.sink_parquet(good, compression="snappy", lazy=True),
            bad_rows.sink_parquet(bad, compression="snappy", lazy=True),
        ]
    )


print(os.getpid(), flush=True)
for line in sys.stdin.buffer:
    convert(**json.loads(line))
    print("done", flush=True)
