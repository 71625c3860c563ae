package io.landfall.drafting.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.json.Json;
import io.landfall.drafting.draft.MarkedDraft;
import io.landfall.drafting.draft.ViewedDraft;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The view of a file, and the contract after its edits were saved. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Marked(byte[] file, String before, SheetView view) {
    static Pointing at(Pointing.Kind kind, long... lines) {
        return new Pointing(kind, "", LongStream.of(lines).boxed().toList(), List.of(), "");
    }

    static Pointing value(Pointing.Kind kind, String value) {
        return new Pointing(kind, "", List.of(), List.of(), value);
    }

    /** A slash ends a line. */
    static byte[] text(String lines) {
        return Reading.utf8(lines.replace('/', '\n') + "\n");
    }

    static Marked proposal(byte[] file, Pointing... pointings) throws IOException {
        return dataset("", file, pointings);
    }

    static Marked dataset(String contract, byte[] file, Pointing... pointings) throws IOException {
        SheetView view = ViewSheet.of(
                Reading.file("any.csv", file),
                new SheetRequest("any.csv", contract, Optional.empty(), Map.of(), List.of(pointings), "", 1, 100));
        return new Marked(file, contract, Json.read(Json.bytes(view), SheetView.class));
    }

    String yaml() throws IOException {
        assertThat(view.problems()).isEmpty();
        assertThat(view.refusal()).isEmpty();
        assertThat(view.question()).isEmpty();
        ContractEditor editor = new ContractEditor(Reading.utf8(
                before.isEmpty()
                        ? ViewedDraft.of(
                                        Reading.file("any.csv", file),
                                        MarkedDraft.marks(view.edits()),
                                        Optional.empty())
                                .yaml()
                        : before));
        Edits.apply(Edit.parse(Json.text(view.edits())), editor);
        return new String(editor.document(), StandardCharsets.UTF_8);
    }

    DatasetContract contract() throws IOException {
        return ContractReader.read("any", Reading.utf8(yaml()));
    }

    /** The rows of a later file, which must raise no question. */
    List<String> next(byte[] content) throws IOException {
        Reading reading = Reading.of(contract(), content, Map.of());
        assertThat(reading.rejected()).as("rejected with %s", view.edits()).isZero();
        return reading.rows();
    }

    /** The first letter of the role of each line; S for a total. */
    String roles() {
        return view.window().lines().stream()
                .map(line -> line.role() == SheetView.Role.TOTAL
                        ? "S"
                        : line.role().name().substring(0, 1))
                .collect(Collectors.joining());
    }
}
