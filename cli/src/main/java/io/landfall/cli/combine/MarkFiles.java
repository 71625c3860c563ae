package io.landfall.cli.combine;

import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.text.UntrustedText;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.drafting.draft.MarkedDraft;
import io.landfall.drafting.view.PointedMarks;
import io.landfall.drafting.view.TakeBack;
import io.landfall.drafting.view.ViewSheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.totals.statement.ShownStatement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lets a person correct on the terminal how files are read. Each step gives all marks of the folder, or nothing if it changes none. */
final class MarkFiles {
    private static final int MAX_LISTED = 12;

    /** Of proven sums and other tables, which can't be kept, a few examples suffice. */
    private static final int MAX_EXPLAINED = 3;

    private static final int MAX_EXCERPTS = 5;
    private static final int FIRST_LINES = 25;
    private static final int MAX_WIDTH = 110;

    private final Terminal terminal;
    private final Menu menu;
    private final List<InputFile> files;
    private final List<Mark> saved;

    /** The lines of one kind in a file. */
    private record LeftOut(InputFile file, Statement statement, Statement.Item item) {}

    /** A step, which may find that it can't be done. */
    interface Step {
        Optional<List<Mark>> of(MarkFiles files) throws IOException;
    }

    MarkFiles(Menu menu, List<InputFile> files, List<Mark> saved) {
        this.terminal = menu.terminal();
        this.menu = menu;
        this.files = files;
        this.saved = saved;
    }

    Optional<List<Mark>> take(Step step) throws IOException {
        try {
            return step.of(this).filter(marks -> !marks.equals(saved));
        } catch (InvalidEditException e) {
            return refuse(e.coded());
        } catch (UnreadableFileException e) {
            return refuse(e.coded());
        }
    }

    private <T> Optional<T> refuse(Message why) {
        terminal.complain(terminal.bad("That is not possible: " + Terminal.plain(why.english())));
        return Optional.empty();
    }

    /** Shows the lines with figures that are in no row, and keeps some of them. */
    Optional<List<Mark>> lines() throws IOException {
        List<LeftOut> all = leftOut();
        List<LeftOut> open = all.stream()
                .filter(each -> ShownStatement.canBeTakenBack(each.item.kind()))
                .limit(MAX_LISTED)
                .toList();
        int shown = Math.min(all.size(), open.size() + MAX_EXPLAINED);
        for (LeftOut each : all.subList(0, shown)) {
            show(open.contains(each) ? (open.indexOf(each) + 1) + ")" : " -", each);
        }
        if (all.size() > shown) {
            terminal.complain("  and " + (all.size() - shown) + " more; a workbook as the result lists all");
        }
        if (open.isEmpty()) {
            terminal.complain("Nothing was left out without proof.");
            return Optional.empty();
        }
        Optional<LeftOut> chosen = menu.numbers("Which are rows? One number", 1, open.size(), 1)
                .map(numbers -> open.get(numbers.get(0) - 1));
        return chosen.isEmpty() ? Optional.empty() : keep(chosen.get());
    }

    /** What nothing proves stands first. */
    private List<LeftOut> leftOut() {
        List<LeftOut> all = new ArrayList<>();
        for (InputFile file : files) {
            file.entry()
                    .flatMap(LedgerEntry::statement)
                    .ifPresent(statement -> statement.items().stream()
                            .filter(item -> !item.excerpts().isEmpty() && item.kind() != Statement.Kind.HEADINGS)
                            .forEach(item -> all.add(new LeftOut(file, statement, item))));
        }
        all.sort(Comparator.comparing(each -> each.item.kind()));
        return all;
    }

    private void show(String number, LeftOut lines) {
        terminal.complain("  " + number + " "
                + Terminal.plain(lines.file.name() + ", "
                        + ShownStatement.called(lines.item.kind()).english() + ": "
                        + new ShownStatement(lines.statement)
                                .figures(lines.item)
                                .english()));
        lines.item.excerpts().stream()
                .limit(MAX_EXCERPTS)
                .forEach(line -> terminal.complain("     " + terminal.dim(cells(line.line(), line.cells()))));
    }

    private static String cells(long line, List<String> cells) {
        String text = cells.stream().filter(cell -> !cell.isBlank()).collect(Collectors.joining(" | "));
        return Terminal.plain(String.format(Locale.ROOT, "%3d: ", line) + UntrustedText.line(text, MAX_WIDTH));
    }

    private Optional<List<Mark>> keep(LeftOut lines) throws IOException {
        Optional<List<Mark>> marks = TakeBack.edits(
                        lines.file.source(),
                        lines.file.contract().getBytes(StandardCharsets.UTF_8),
                        lines.file.entry().orElseThrow().allAnswers(),
                        lines.item.places())
                .filter(edits -> !edits.isEmpty())
                .map(MarkedDraft::marks);
        return marks.isPresent()
                ? marks
                : refuse(Message.text("nothing sets these lines apart from others that are no rows. Correct the file"));
    }

    /** Shows the first lines of a file, and takes some of them as the header of all files that have such lines. */
    Optional<List<Mark>> header() throws IOException {
        Optional<InputFile> file = file(files);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        SheetView view = view(file.get());
        List<SheetView.Line> lines = view.window().lines();
        if (lines.isEmpty()) {
            return refuse(view.refusal().orElse(Message.text("the file has no lines")));
        }
        terminal.complain(
                terminal.busy("Which lines of " + Terminal.plain(file.get().name()) + " are the header?"));
        for (SheetView.Line line : lines) {
            String text = cells(line.number(), line.cells());
            terminal.complain(line.role() == SheetView.Role.HEADER ? "* " + terminal.strong(text) : "  " + text);
        }
        terminal.complain("    0: the table has no header");
        int last = Math.toIntExact(lines.get(lines.size() - 1).number());
        Optional<List<Integer>> numbers = menu.numbers("One or more numbers", 0, last, FIRST_LINES);
        if (numbers.isEmpty()) {
            return Optional.empty();
        }
        Pointing.Kind kind = numbers.get().contains(0) ? Pointing.Kind.NO_HEADER : Pointing.Kind.HEADER;
        List<Long> chosen = numbers.get().stream().map(Long::valueOf).toList();
        return marks(file.get(), List.of(new Pointing(kind, view.window().sheet(), chosen, List.of(), "")));
    }

    /** Lists the sheets of a workbook, and reads only the chosen ones of all files. */
    Optional<List<Mark>> sheets() throws IOException {
        Optional<InputFile> file = file(files);
        List<SheetView.Tab> tabs = file.isEmpty() ? List.of() : view(file.get()).sheets();
        if (tabs.size() < 2) {
            return file.isEmpty() ? Optional.empty() : refuse(Message.of("mark.single-sheet"));
        }
        menu.list(
                "Which sheets of " + file.get().name() + " have the rows?",
                tabs.stream()
                        .map(tab -> tab.name() + (tab.read() ? " (is read)" : tab.hidden() ? " (hidden)" : ""))
                        .toList());
        List<Integer> chosen =
                menu.numbers("One or more numbers", 1, tabs.size(), tabs.size()).orElse(List.of());
        List<Pointing> pointings = new ArrayList<>();
        for (int at = 0; at < tabs.size() && !chosen.isEmpty(); at++) {
            if (chosen.contains(at + 1)) {
                pointings.add(
                        sheet(chosen.size() == 1 ? Pointing.Kind.ONLY_SHEET : Pointing.Kind.READ_SHEET, tabs.get(at)));
            } else if (chosen.size() > 1) {
                pointings.add(sheet(Pointing.Kind.LEAVE_SHEET, tabs.get(at)));
            }
        }
        return marks(file.get(), pointings);
    }

    private static Pointing sheet(Pointing.Kind kind, SheetView.Tab tab) {
        return new Pointing(kind, tab.name(), List.of(), List.of(), "");
    }

    private Optional<List<Mark>> marks(InputFile file, List<Pointing> pointings) throws IOException {
        return Optional.of(PointedMarks.of(file.source().original(), saved, pointings));
    }

    private static SheetView view(InputFile file) throws IOException {
        Map<String, String> answers = file.entry().map(LedgerEntry::allAnswers).orElse(Map.of());
        return ViewSheet.of(
                file.source(),
                new SheetRequest(
                        file.name(), file.contract(), Optional.empty(), answers, List.of(), "", 1, FIRST_LINES));
    }

    /** Asks for a number, or for a part of a name, until one file is left. */
    private Optional<InputFile> file(List<InputFile> among) {
        if (among.size() < 2) {
            return among.stream().findFirst();
        }
        List<InputFile> listed = among.subList(0, Math.min(among.size(), MAX_LISTED));
        menu.list(
                "In which file? Others that look like it will follow.",
                listed.stream().map(InputFile::name).toList());
        if (among.size() > listed.size()) {
            terminal.complain("  and " + (among.size() - listed.size()) + " more");
        }
        String typed = menu.interview()
                .prompt("A number, or a part of a name [Enter: no change]: ")
                .orElse("");
        if (typed.matches("[1-9]\\d?") && Integer.parseInt(typed) <= listed.size()) {
            return Optional.of(listed.get(Integer.parseInt(typed) - 1));
        }
        List<InputFile> named = among.stream()
                .filter(file -> file.name().toLowerCase(Locale.ROOT).contains(typed.toLowerCase(Locale.ROOT)))
                .toList();
        return typed.isEmpty() ? Optional.empty() : file(named.isEmpty() ? among : named);
    }
}
