package io.landfall.contract.store;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.answer.LastingAnswers.Alias;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The aliases and file patterns that answers added to contracts in force. The documents that people keep in a folder lack them. */
public final class AnsweredAliases {
    private final LedgerFiles files;
    private final ContractStore store;

    public AnsweredAliases(LedgerFiles files) {
        this.files = files;
        this.store = new ContractStore(files);
    }

    /** Those that a contract lacks, and gets when it is applied. What the contract itself says about a header wins. */
    public List<Alias> missingIn(DatasetContract contract) throws IOException {
        List<Alias> answered = LastingAnswers.read(files, contract.dataset()).aliases();
        if (answered.isEmpty() || contract.readsOnlyDeclared()) {
            return List.of();
        }
        Optional<String> sha256 = store.inForce(contract.dataset());
        if (sha256.isEmpty()) {
            return List.of();
        }
        Map<String, List<String>> inForce =
                store.contract(contract.dataset(), sha256.get()).reading().aliases();
        return answered.stream()
                .filter(alias -> inForce.getOrDefault(alias.column(), List.of()).contains(alias.header()))
                .filter(alias -> contract.columns().stream().map(Column::name).anyMatch(alias.column()::equals))
                .filter(alias -> contract.columns().stream()
                        .noneMatch(column -> column.source().equals(alias.header())
                                || contract.reading().aliasesOf(column).contains(alias.header())))
                .toList();
    }

    /** The file patterns that a contract lacks, and gets when it is applied. */
    public List<String> patternsMissingIn(DatasetContract contract) throws IOException {
        List<String> added = LastingAnswers.read(files, contract.dataset()).patterns();
        Optional<String> sha256 = added.isEmpty() ? Optional.empty() : store.inForce(contract.dataset());
        if (sha256.isEmpty()) {
            return List.of();
        }
        return added.stream()
                .filter(store.contract(contract.dataset(), sha256.get())
                        .arrival()
                        .include()::contains)
                .filter(pattern -> !contract.arrival().include().contains(pattern))
                .toList();
    }

    /** The document of a contract with what it lacks; the same object if that is nothing. */
    Document addTo(Document document, DatasetContract contract) throws IOException {
        List<Alias> aliases = missingIn(contract);
        List<String> patterns = patternsMissingIn(contract);
        if (aliases.isEmpty() && patterns.isEmpty()) {
            return document;
        }
        ContractEditor editor = new ContractEditor(document.content());
        aliases.forEach(alias -> editor.addAlias(alias.column(), alias.header()));
        patterns.forEach(editor::addPattern);
        return new Document(document.name(), editor.document());
    }
}
