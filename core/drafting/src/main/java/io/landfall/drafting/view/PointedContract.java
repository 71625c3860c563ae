package io.landfall.drafting.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.mark.MarkWords;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.draft.MarkedDraft;
import io.landfall.drafting.draft.ViewedDraft;
import io.landfall.drafting.total.TitleEdits;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The contract of a dataset, or the draft of a proposal, as pointings change it. */
final class PointedContract {
    private static final String TITLE = "title:";
    private static final Map<Pointing.Kind, TitleEdits.Role> ROLES = Map.of(
            Pointing.Kind.TITLE_COLUMN,
            TitleEdits.Role.COLUMN,
            Pointing.Kind.TITLE_DATE,
            TitleEdits.Role.DATE,
            Pointing.Kind.TITLE_SENDER,
            TitleEdits.Role.SENDER);

    private final SourceFile file;
    private final SheetRequest request;
    private final Optional<Attributes> dataset;
    private final List<Mark> saved;
    private final Marking marking;
    private final List<Edit> edits = new ArrayList<>();
    private final List<Message> problems = new ArrayList<>();
    private byte[] document;

    PointedContract(SourceFile file, List<Page> pages, SheetRequest request) {
        this.file = file;
        this.request = request;
        this.document = request.contract().getBytes(StandardCharsets.UTF_8);
        this.dataset = document.length == 0 ? Optional.empty() : Optional.of(new Attributes(document));
        this.saved = dataset.map(values -> values.contract().reading().marks())
                .orElseGet(() -> MarkedDraft.marks(request.proposal().stream()
                        .flatMap(proposal -> proposal.edits().stream())
                        .flatMap(List::stream)
                        .toList()));
        // Answers about charset or header decide what the cells are.
        Optional<ProposedContract> answered = request.proposal().filter(proposal -> proposal.answered() > 0);
        this.marking = new Marking(
                pages, dataset.map(Attributes::contract).or(() -> answered.map(ProposedContract::contract)), saved);
    }

    /** Applies the pointings, and reads the file. */
    Outcome read() throws IOException {
        problems.addAll(marking.apply(request.pointings()));
        Edit marks = Edit.of("", Attribute.MARKS, marks());
        List<Edit> changed = marks().equals(saved) ? List.of() : List.of(marks);
        try {
            if (dataset.isEmpty()) {
                edits.addAll(changed);
                document = proposed();
            } else if (!changed.isEmpty()) {
                apply(Stream.concat(
                                changed.stream(),
                                new OtherColumns(dataset.get(), file, request.answers()).edits(marks()).stream())
                        .toList());
            }
        } catch (UnreadableFileException e) {
            return Outcome.refused(e.coded());
        } catch (InvalidEditException e) {
            return Outcome.refused(e.coded());
        }
        for (Pointing pointing : request.pointings()) {
            try {
                apply(
                        pointing.kind() == Pointing.Kind.SECTIONS
                                ? AddedSections.of(new Attributes(document), file)
                                : ofTitle(pointing));
            } catch (InvalidEditException e) {
                problems.add(e.coded());
            }
        }
        Attributes now = new Attributes(document);
        return Outcome.of(
                now.contract(),
                file,
                request.answers(),
                dataset.stream()
                        .flatMap(before -> EditWords.between(before, now).stream())
                        .map(change -> Message.of("mark.changes").with("change", change))
                        .toList());
    }

    /** The proposal itself, which knows all files of its folder. Other marks need a new draft, and so do companions, which a view lacks. */
    private byte[] proposed() throws IOException {
        Optional<ProposedContract> same = request.proposal()
                .filter(proposal -> marks().equals(saved)
                        && proposal.contract().arrival().companions().isEmpty());
        return same.isPresent()
                ? same.get().document()
                : ViewedDraft.of(file, marks(), request.proposal()).yaml().getBytes(StandardCharsets.UTF_8);
    }

    private void apply(List<Edit> more) {
        if (!more.isEmpty()) {
            ContractEditor editor = new ContractEditor(document);
            Edits.apply(more, editor);
            document = editor.document();
            // All edits are saved in one step, in which none may name a column that another drops.
            edits.removeIf(earlier -> more.stream()
                    .anyMatch(later -> later.column().equals(earlier.column())
                            && (later.set() == earlier.set() || (later.set() == Attribute.HEADER && later.isUnset()))));
            edits.addAll(more);
        }
    }

    private List<Edit> ofTitle(Pointing pointing) throws IOException {
        if (pointing.kind() == Pointing.Kind.UNMARK && pointing.value().startsWith(TITLE)) {
            return withoutTitle(pointing.value().substring(TITLE.length()));
        }
        TitleEdits.Role role = ROLES.get(pointing.kind());
        if (role == null) {
            return List.of();
        }
        if (pointing.lines().isEmpty() || pointing.columns().isEmpty()) {
            throw new InvalidEditException(Message.of("mark.no-line"));
        }
        Page.Opened page = marking.page(pointing).open(contract(), marks());
        return TitleEdits.of(
                document,
                page.grid().first(page.frame().titles().size() + 1, Integer.MAX_VALUE).stream()
                        .filter(row -> row.line() < page.frame().firstLine())
                        .toList(),
                pointing.lines().get(0),
                pointing.columns().get(0),
                role);
    }

    /** Drops a column, with the date and the senders that it gives. */
    private List<Edit> withoutTitle(String column) {
        Attributes now = new Attributes(document);
        if (now.of(column, Attribute.FROM_TITLE).isUnset()) {
            return List.of();
        }
        List<Edit> dropping = new ArrayList<>(List.of(Edit.of(column, Attribute.HEADER, "")));
        if (now.of(Attribute.SERIES).to() instanceof ObjectNode series
                && series.path("dateColumn").asText().equals(column)) {
            dropping.add(Edit.of("", Attribute.SERIES, series.deepCopy().remove(List.of("date", "dateColumn"))));
        }
        if (now.of(Attribute.MONTH).text().equals(column)) {
            dropping.add(Edit.of("", Attribute.MONTH, ""));
        }
        if (isUnsaved(column)
                && now.of(Attribute.SENDERS).to().findValuesAsText("column").contains(column)) {
            dropping.add(dataset.map(before -> before.of(Attribute.SENDERS))
                    .filter(before -> !before.isUnset())
                    .orElse(Edit.of("", Attribute.SENDERS, "")));
        }
        return Collections.unmodifiableList(dropping);
    }

    private boolean isUnsaved(String column) {
        return edits.stream()
                .anyMatch(edit ->
                        edit.set() == Attribute.FROM_TITLE && edit.column().equals(column));
    }

    /** Empty if the file can't be drafted. */
    Optional<DatasetContract> contract() {
        return document.length == 0 ? Optional.empty() : Optional.of(ContractReader.read("contract", document));
    }

    List<SheetView.MarkInForce> inForce() {
        List<SheetView.MarkInForce> all = new ArrayList<>();
        marks().forEach(mark ->
                all.add(new SheetView.MarkInForce(mark.id(), MarkWords.of(mark), saved.contains(mark))));
        contract()
                .ifPresent(contract -> new TreeMap<>(contract.reading().fromTitle())
                        .forEach((column, cell) -> all.add(new SheetView.MarkInForce(
                                TITLE + column,
                                Message.of("mark.title")
                                        .with("column", contract.titleOf(column))
                                        .with("cell", cell.shown()),
                                !isUnsaved(column)))));
        return all;
    }

    List<Mark> marks() {
        return marking.marks();
    }

    List<Edit> edits() {
        return edits;
    }

    List<Message> problems() {
        return problems;
    }
}
