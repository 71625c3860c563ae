"""Checks rows and writes them as Parquet with Polars' streaming engine. Workbooks are read with fastexcel (calamine).

Prints its process id when it is ready. Then reads one JSON request a line, and prints "done" after each.
In a request, `types` has the SQL type of each column, and `broken` is SQL for a row's first broken rule, as column:rule.
`broken_text` is the same for columns of text, each with its value in typed_<column>.
"""

import json
import os
import sys
from types import SimpleNamespace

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


def sinks(request, checked, values, name):
    """The queries that write good and bad rows. Collected together, they share one scan."""
    reason = pl.col("broken")
    good = checked.filter(reason.is_null()).select(values)
    bad = checked.filter(reason.is_not_null()).select(
        *request.types, reason.str.split_exact(":", 1).struct.rename_fields(["column", "rule"]).struct.unnest()
    )
    return [
        rows.sink_parquet(f"{request.output}/{kind}-{name}.parquet", compression="snappy", maintain_order=False, lazy=True)
        for kind, rows in (("good", good), ("bad", bad))
    ]


def workbook(request):
    import fastexcel

    cell_types = {name: CELL_TYPES[sql.partition("(")[0]] for name, sql in request.types.items()}
    # The eager reader borrows shared strings instead of copying one for each cell.
    cells = fastexcel.read_excel(request.files[0]).load_sheet(0, dtypes=cell_types, eager=True)
    checked = pl.from_arrow(cells, rechunk=False).lazy().with_columns(broken=pl.sql_expr(request.broken)).collect().lazy()
    values = [pl.sql_expr(f'CAST("{name}" AS {sql})') for name, sql in request.types.items()]
    pl.collect_all(sinks(request, checked, values, "cells"))


def parsed(request, name):
    """The value of a column of text; null where it has another type."""
    sql, text = request.types[name], pl.col(name)
    if sql == "VARCHAR":
        return text
    if sql == "BOOLEAN":
        return pl.when(text == "true").then(True).when(text == "false").then(False)
    if sql in ("DATE", "TIMESTAMP"):
        return text.str.strptime(pl.Date if sql == "DATE" else pl.Datetime("us"), request.formats[name], strict=False)
    if request.decimal_comma:
        text = text.str.replace(",", ".", literal=True)
    if sql.startswith("DECIMAL"):
        return text.cast(pl.Decimal(*map(int, sql[len("DECIMAL(") : -1].split(","))), strict=False)
    return text.cast(pl.Int64 if sql == "BIGINT" else pl.Float64, strict=False)


def scan(request, source, numbers=()):
    """Polars reads only UTF-8, so columns are named by their position."""
    return pl.scan_csv(
        source,
        schema={name: pl.Float64 if name in numbers else pl.String for name in request.types},
        has_header=False,
        skip_rows=1,
        separator=request.delimiter,
        encoding="utf8" if request.utf8 else "utf8-lossy",
        decimal_comma=request.decimal_comma,
        ignore_errors=bool(numbers),
        glob=False,
    )


def as_text(request, source):
    """The typed reader returns null for both an empty and a wrong value. Casting text is as fast, and keeps them apart."""
    typed = scan(request, source).with_columns(parsed(request, name).alias("typed_" + name) for name in request.types)
    checked = typed.with_columns(broken=pl.sql_expr(request.broken_text))
    values = [pl.col("typed_" + name).alias(name) for name in request.types]
    pl.collect_all(sinks(request, checked, values, "text"), engine="streaming")


def as_numbers(request):
    """With decimal commas the typed reader is twice as fast as casts. Only lines with a null are read again as text."""
    (file,) = request.files
    numbers = [name for name, sql in request.types.items() if sql == "DOUBLE"]
    typed = (
        scan(request, file, numbers)
        .with_row_index("line", offset=1)
        .with_columns(parsed(request, name).alias(name) for name in request.types if name not in numbers)
    )
    has_null = pl.any_horizontal(pl.col(*request.types).is_null())
    checked = typed.with_columns(broken=pl.when(has_null).then(pl.lit("")).otherwise(pl.sql_expr(request.broken))).cache()
    unclear = pl.col("broken").eq_missing("")
    queries = sinks(request, checked.filter(~unclear), list(request.types), "numbers")
    again = {0, *pl.collect_all([checked.filter(unclear).select("line"), *queries], engine="streaming")[0]["line"]}
    with open(file, "rb", buffering=1 << 20) as lines:
        as_text(request, b"".join(line for number, line in enumerate(lines) if number in again))


def convert(request):
    if request.workbook:
        workbook(request)
    elif request.decimal_comma:
        as_numbers(request)
    else:
        as_text(request, request.files)


print(os.getpid(), flush=True)
for each in sys.stdin.buffer:
    convert(SimpleNamespace(**json.loads(each)))
    print("done", flush=True)
