"""Checks rows and writes them as Parquet with Polars' streaming engine. Workbooks are read with fastexcel (calamine).

Prints its process id when it is ready. Then reads one JSON request a line, and prints "done" after each.
In a request, `types` has the SQL type of each column, and `rules` has SQL for when each column:rule is broken.
`text_rules` is the same for columns of text, each with its value in typed_<column>. `unique` lists the columns that are keys.
`missing` has the word for a missing value, for the columns that have one.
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


def write_good(request, rows, conditions, values, name, kept=pl.all()):
    """Writes the rows that meet no condition, and returns the others. The two queries share one scan."""
    checked = rows.with_columns(is_bad=pl.any_horizontal(conditions).fill_null(False))
    good = checked.filter(~pl.col("is_bad")).select(values)
    sink = good.sink_parquet(f"{request.output}/good-{name}.parquet", compression="snappy", lazy=True)
    return pl.collect_all([sink, checked.filter("is_bad").select(kept)], engine="streaming")[1]


def write(request, rows, rules, values):
    """Only bad rows get the name of their rule: for all rows, that would double the time."""
    conditions = {name: pl.sql_expr(sql) for name, sql in rules.items()}
    for name in request.unique:
        # Only a valid row takes its key.
        valid = ~pl.any_horizontal(list(conditions.values())).fill_null(False)
        repeats = ~pl.when(valid).then(pl.col("typed_" + name)).is_first_distinct()
        rows = rows.with_columns(repeats.alias("repeats_" + name))
        conditions[name + ":unique"] = pl.col("repeats_" + name)
    bad = write_good(request, rows, list(conditions.values()), values, "rows").rechunk()
    reason = pl.coalesce(pl.when(broken).then(pl.lit(name)) for name, broken in conditions.items())
    parts = pl.col("broken").str.split_exact(":", 1).struct.rename_fields(["column", "rule"]).struct.unnest()
    named = bad.with_columns(broken=reason).select(*request.types, parts)
    named.write_parquet(f"{request.output}/bad-rows.parquet", compression="snappy")


def workbook(request):
    import fastexcel

    cell_types = {name: CELL_TYPES[sql.partition("(")[0]] for name, sql in request.types.items()}
    # The eager reader borrows shared strings instead of copying one for each cell.
    cells = fastexcel.read_excel(request.files[0]).load_sheet(0, dtypes=cell_types, eager=True)
    values = [pl.sql_expr(f'CAST("{name}" AS {sql})') for name, sql in request.types.items()]
    write(request, pl.from_arrow(cells, rechunk=False).lazy(), request.rules, values)


def parsed(request, name):
    """The value of a column of text; null where it has another type."""
    sql, text = request.types[name], pl.col(name)
    if sql == "VARCHAR":
        return text
    if sql == "BOOLEAN":
        return (text == "true") | ((text != "false") & pl.lit(None, pl.Boolean))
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
        null_values=None if numbers else request.missing or None,
        glob=False,
    )


def as_text(request, source):
    """The typed reader returns null for both an empty and a wrong value. Casting text is as fast, and keeps them apart."""
    typed = scan(request, source).with_columns(parsed(request, name).alias("typed_" + name) for name in request.types)
    values = [pl.col("typed_" + name).alias(name) for name in request.types]
    write(request, typed, request.text_rules, values)


def as_numbers(request):
    """With decimal commas the typed reader is twice as fast as casts. Only doubtful lines are read again as text."""
    (file,) = request.files
    numbers = [name for name, sql in request.types.items() if sql == "DOUBLE"]
    typed = (
        scan(request, file, numbers)
        .with_row_index("line", offset=1)
        .with_columns(parsed(request, name).alias(name) for name in request.types if name not in numbers)
    )
    doubts = [pl.col(*request.types).is_null(), *map(pl.sql_expr, request.rules.values())]
    again = {0, *write_good(request, typed, doubts, list(request.types), "numbers", "line")["line"]}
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
