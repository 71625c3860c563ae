package io.landfall.cli.combine;

import io.landfall.cli.context.StatedOptions;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesWords;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.drafting.sample.Stated;
import io.landfall.drafting.sample.Stated.Relation;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Shows a person what was understood before anything is written, and takes corrections. */
final class Review {
    private static final List<String> WORDS = List.of(
            "sum      choose the columns that are added up",
            "lines    see the lines that were left out, and keep them",
            "header   say which line is the header",
            "sheets   choose the sheets of workbooks",
            "series   say how the files relate",
            "key      choose the columns that identify a row",
            "again    forget your answers, and ask again");

    private final Menu menu;
    private final Terminal terminal;
    private final Interview interview;

    Review(Terminal terminal, Interview interview) {
        this.terminal = terminal;
        this.interview = interview;
        this.menu = new Menu(terminal, interview);
    }

    /** False if the person has changed something: the interview then begins again with it. */
    boolean accepts(Result result, List<InputFile> files) throws IOException {
        if (!interview.asks() || files.isEmpty()) {
            return true;
        }
        result.tables().forEach(table -> show(table, result.remarks()));
        if (result.tables().isEmpty()) {
            result.remarks()
                    .refused
                    .forEach((file, why) -> terminal.complain(terminal.bad(Terminal.plain(file + ": " + why))));
        }
        showWarnings(result.remarks());
        terminal.complain("If something is wrong, type a word:");
        WORDS.stream()
                .filter(line -> !line.startsWith("again") || !interview.memory().isEmpty())
                .forEach(line -> terminal.complain("  " + line));
        String prompt = result.tables().stream()
                        .findFirst()
                        .map(table -> "Press Enter to write "
                                + Terminal.plain(String.valueOf(table.file().getFileName())))
                        .orElse("Press Enter to stop")
                + ", or type a word: ";
        while (true) {
            String typed = interview.prompt(prompt).orElse("").toLowerCase(Locale.ROOT);
            if (typed.isEmpty() || changes(typed, result, files)) {
                terminal.complain("");
                return typed.isEmpty();
            }
        }
    }

    /** A person should see them while the result can still be changed. */
    private void showWarnings(Remarks remarks) {
        List<String> warnings = remarks.warnings.inShort();
        warnings.stream()
                .limit(Summary.MAX_NAMES)
                .forEach(warning -> terminal.complain(terminal.busy("Worth a look: ") + Terminal.plain(warning)));
        if (warnings.size() > Summary.MAX_NAMES) {
            terminal.complain(Summary.count(warnings.size() - Summary.MAX_NAMES, "more warning") + " will follow.");
        }
    }

    private void show(Table table, Remarks remarks) {
        Sentences sentences = new Sentences(table);
        terminal.complain(terminal.strong(Terminal.plain(table.contract().title())) + ": " + sentences.size());
        sentences.understood().forEach(sentence -> terminal.complain("  " + Terminal.plain(sentence)));
        terminal.complain("  " + terminal.strong(Terminal.plain(sentences.sums())));
        sentences.candidates().forEach(line -> terminal.complain("  " + Terminal.plain(line)));
        sentences.missing(remarks).forEach(text -> terminal.complain("  " + terminal.bad(Terminal.plain(text))));
        terminal.complain("");
    }

    /** Restarts the interview if the person changes something. */
    private boolean changes(String word, Result result, List<InputFile> files) throws IOException {
        List<Column> columns = result.tables().stream()
                .flatMap(table -> table.contract().columns().stream())
                .toList();
        return switch (word) {
            case "series" -> states(series(), Optional.empty(), Optional.empty());
            case "key" -> states(Optional.empty(), columns("Which columns identify a row?", columns), Optional.empty());
            case "sum", "sums" ->
                states(
                        Optional.empty(),
                        Optional.empty(),
                        columns("Which columns are added up?", OverviewColumns.numbers(columns)));
            case "lines", "line" -> marks(MarkFiles::lines, files);
            case "header" -> marks(MarkFiles::header, files);
            case "sheets", "sheet" -> marks(MarkFiles::sheets, files);
            case "again" -> {
                interview.restart(Memory::forget);
                yield true;
            }
            default -> false;
        };
    }

    private boolean states(Optional<Relation> series, Optional<List<String>> key, Optional<List<String>> sums) {
        Stated said = new Stated(series, key, sums);
        if (!said.equals(Stated.NOTHING)) {
            interview.restart(said);
        }
        return !said.equals(Stated.NOTHING);
    }

    private boolean marks(MarkFiles.Step step, List<InputFile> files) throws IOException {
        Optional<List<Mark>> marks = new MarkFiles(menu, files, interview.marks()).take(step);
        marks.ifPresent(all -> interview.restart(memory -> memory.mark(all)));
        return marks.isPresent();
    }

    private Optional<Relation> series() {
        List<Relation> all = List.of(Relation.values());
        menu.list("What does each file have?", all.stream().map(Review::label).toList());
        return menu.numbers("One number", 1, all.size(), 1).map(chosen -> all.get(chosen.get(0) - 1));
    }

    private static String label(Relation relation) {
        String meaning = relation == Relation.SENDERS
                ? "the rows of another sender"
                : SeriesWords.of(SeriesRules.Kind.valueOf(relation.name())).english();
        return meaning + " (--series " + relation.name().toLowerCase(Locale.ROOT) + ")";
    }

    private Optional<List<String>> columns(String question, List<Column> columns) {
        List<String> titles = columns.stream().map(Column::title).distinct().toList();
        menu.list(question, titles);
        terminal.complain("  0) " + StatedOptions.NONE);
        return menu.numbers("One or more numbers", 0, titles.size(), Integer.MAX_VALUE)
                .map(chosen -> chosen.stream()
                        .filter(number -> number > 0)
                        .map(number -> titles.get(number - 1))
                        .toList());
    }
}
