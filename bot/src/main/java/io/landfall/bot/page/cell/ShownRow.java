package io.landfall.bot.page.cell;

import io.landfall.bot.page.sheet.ShownSheet;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.sheet.RowView;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.json.Json;
import java.util.List;
import java.util.Map;

/** A row in a person's language. */
public record ShownRow(RowView row, Texts texts) {

    /** Its page. Commands go there too, for the generation that is shown. */
    public String path() {
        return "/datasets/" + row.file().dataset() + "/rows/" + row.file().key() + "/" + row.number();
    }

    public String correct() {
        return path() + "?line=" + row.place().line();
    }

    public String place() {
        return texts.get("rejects.line", texts.said(row.place().inWords()));
    }

    public String title(String column) {
        return row.cell(column).map(RowView.Cell::title).orElse(column);
    }

    public String typed(String column, String value) {
        return row.cell(column).map(RowView.Cell::isText).orElse(true) ? value : texts.cell(value);
    }

    /** The same with a word for an empty cell. */
    public String shown(String column, String value) {
        return value.isEmpty() ? texts.get("cells.empty") : typed(column, value);
    }

    /** The person, without the way by which the command came. */
    public String author(RowView.Edit edit) {
        return edit.by().equals("web")
                ? texts.get("cells.on-page")
                : texts.author(edit.by()).replaceFirst("^(web|link):", "");
    }

    /** What {@code row.js} shows, in JSON. */
    public String sheet(SheetView.Window window, boolean isOriginal) {
        List<String> names = window.columns().stream()
                .map(title -> row.cells().stream()
                        .filter(cell -> cell.title().equals(title))
                        .map(RowView.Cell::column)
                        .findFirst()
                        .orElse(""))
                .toList();
        List<Map<String, Object>> lines = window.lines().stream()
                .map(line -> Map.<String, Object>of(
                        "number", line.number(),
                        "cells", ShownSheet.cells(line, texts),
                        "kind",
                                line.number() == row.place().line()
                                        ? "OWN"
                                        : line.role().name(),
                        "indent", line.indent(),
                        "bold", line.bold()))
                .toList();
        return Json.text(Map.of(
                "titles",
                window.columns(),
                "names",
                names,
                "rows",
                lines,
                "line",
                row.place().line(),
                "isOriginal",
                isOriginal));
    }
}
