package io.landfall.bot.page.sheet;

import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.WaitReason;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.store.ProposedContract;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Where the bytes of a file are, what it is read by, and where its marks go.
 *
 * @param inboxPath below the inbox; empty once the file has landed
 * @param contract SHA-256 of the contract in force
 * @param document that contract; empty without one
 * @param proposal the proposed contract, if the file has one
 */
public record SheetSource(
        FileRef file,
        Target target,
        Optional<String> inboxPath,
        Optional<String> contract,
        String document,
        Optional<ProposedContract> proposal) {
    /** What keeps the marks. */
    public enum Target {
        DATASET,
        PROPOSAL,
        /** A proposal that only the marks make possible. */
        NEW
    }

    /** Empty if the file's dataset or proposal no longer exists. */
    static Optional<SheetSource> of(FileState state, LedgerFiles hdfs) throws IOException {
        FileRef file = state.file();
        if (state.hasNoDataset()) {
            return Optional.of(withoutContract(file, Target.NEW, file.name(), Optional.empty()));
        }
        ContractStore store = new ContractStore(hdfs);
        Optional<String> sha256 = store.inForce(file.dataset());
        if (sha256.isEmpty()) {
            return hdfs.read(Layout.draft(file.dataset()))
                    .map(json -> proposed(file, Json.read(json, ProposedContract.class)));
        }
        Optional<String> path = state.waitsFor().isPresent()
                ? Optional.of(store.contract(file.dataset(), sha256.get()).folder() + "/" + file.name())
                : Optional.empty();
        if (state.waitsFor(WaitReason.TABLE)) { // in a folder that several datasets share
            return path.map(found -> withoutContract(file, Target.NEW, found, Optional.empty()));
        }
        String document = new String(store.document(file.dataset(), sha256.get()), StandardCharsets.UTF_8);
        return Optional.of(new SheetSource(file, Target.DATASET, path, sha256, document, Optional.empty()));
    }

    /** A proposal does not list the paths of the files in its folder that it can't read. */
    private static SheetSource proposed(FileRef file, ProposedContract proposal) {
        String folder = proposal.source().substring(0, proposal.source().indexOf('/') + 1);
        String path = proposal.paths().stream()
                .filter(each -> nameOf(each).equals(file.name()))
                .findFirst()
                .orElse(folder + file.name());
        return withoutContract(file, Target.PROPOSAL, path, Optional.of(proposal));
    }

    private static SheetSource withoutContract(
            FileRef file, Target target, String path, Optional<ProposedContract> proposal) {
        return new SheetSource(file, target, Optional.of(path), Optional.empty(), "", proposal);
    }

    /** The file whose rows a proposal shows. */
    public static FileRef fileOf(ProposedContract proposal) {
        String name = nameOf(proposal.source());
        return new FileRef(proposal.dataset(), FileRef.idOf(proposal.dataset(), name), 1, name);
    }

    private static String nameOf(String path) {
        return path.substring(path.indexOf('/') + 1);
    }

    /** Its path below the folder of its present or later dataset. */
    String name() {
        return inboxPath.map(SheetSource::nameOf).orElse(file.name());
    }

    /** The command that saves marks, without them. */
    Request saving() {
        if (target == Target.NEW) {
            return Verb.PROPOSE.with(Argument.DATASET, file.dataset()).with(Argument.NAME, inboxPath.orElseThrow());
        }
        Request edit = Verb.EDIT.with(Argument.DATASET, file.dataset());
        return inboxPath.isPresent() ? edit : edit.with(Argument.FILE_ID, file.fileId());
    }

    /** The address that shows what saving has done. */
    public String pageAfterSaving() {
        return switch (target) {
            case DATASET -> "/?dataset=" + file.dataset();
            case PROPOSAL -> "/datasets/" + file.dataset();
            case NEW -> "/";
        };
    }
}
