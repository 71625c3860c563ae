package io.landfall.drafting.view;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.container.Container;
import io.landfall.format.record.TransposedSize;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows a file as Landfall would read it if some pointings were saved. It changes nothing. */
public final class ViewSheet {
    private static final SheetView.Window NO_LINES = new SheetView.Window("", "", "", List.of(), List.of(), 0, false);

    private ViewSheet() {}

    /** The view of a file without companions that arrives now. */
    public static SheetView of(Original original, SheetRequest request) throws IOException {
        return of(new SourceFile(request.name(), original, Instant.now(), Map.of(), ""), request);
    }

    /**
     * The view. What is wrong with the file or with a pointing is part of it.
     *
     * @throws IOException if the file system fails
     */
    public static SheetView of(SourceFile file, SheetRequest request) throws IOException {
        try {
            ShownFile shown = ShownFile.of(file.original());
            try (Container container = Container.open(shown.original(), ContentLimits.DEFAULT)) {
                SheetView view = view(
                        new SourceFile(file.name(), shown.original(), file.arrivedAt(), file.parameters(), file.hdfs()),
                        Page.of(container, request.answers()),
                        shown.omitted().map(lines -> lines.shown(request)).orElse(request),
                        shown.omitted().isPresent());
                return shown.omitted().map(lines -> lines.whole(view)).orElse(view);
            }
        } catch (UnreadableFileException e) {
            return new SheetView(
                    List.of(),
                    NO_LINES,
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(e.coded()));
        }
    }

    private static SheetView view(SourceFile file, List<Page> pages, SheetRequest request, boolean isPartial)
            throws IOException {
        PointedContract pointed = new PointedContract(file, pages, request);
        Outcome read = pointed.read();
        Outcome outcome = isPartial
                        && read.tables().stream()
                                .anyMatch(table -> table.syntax().transposedFrom() > 0)
                ? Outcome.refused(TransposedSize.limits())
                : read;
        Optional<DatasetContract> contract = pointed.contract();
        Optional<Page> page = pages.stream()
                .max(Comparator.comparing((Page each) -> each.name().equals(request.sheet()))
                        .thenComparing(outcome::reads));
        return new SheetView(
                pages.stream()
                        .map(each -> new SheetView.Tab(
                                each.name(),
                                outcome.reads(each),
                                each.sheet().filter(Sheet::isHidden).isPresent()))
                        .toList(),
                page.isEmpty()
                        ? NO_LINES
                        : new PageWindow(page.get(), contract, pointed.marks(), outcome)
                                .of(
                                        page.get().name(),
                                        request,
                                        contract.map(DatasetContract::columns).orElse(List.of()),
                                        isPartial),
                pointed.inForce(),
                pointed.edits(),
                pointed.problems(),
                outcome.result(),
                // No total agrees with a part of its rows.
                outcome.questions().stream()
                        .filter(question -> !isPartial || question.kind() != Question.Kind.TOTAL)
                        .findFirst(),
                outcome.refusal());
    }
}
