package io.landfall.local.system;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.mount.CloudMount;
import io.landfall.local.process.ListenPort;
import io.landfall.local.process.PortCheck;
import io.landfall.local.process.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Checks settings, folders and ports before the first process starts, and reports all problems at once. */
public final class Preflight {
    private final LocalSettings settings;
    private final Consumer<String> complain;

    Preflight(LocalSettings settings, Consumer<String> complain) {
        this.settings = settings;
        this.complain = complain;
    }

    /** Refuses missing folders, and wrong contracts before the first start; makes the folders that are the launcher's own. */
    void checkFolders() throws IOException {
        settings.home().checkBuilt();
        List<DatasetContract> contracts = contracts();
        List<String> problems = new ArrayList<>();
        for (Setting setting : List.of(Setting.INBOX, Setting.OUTBOX)) {
            Path folder = settings.path(setting);
            if (settings.cloud().contains(folder)) {
                continue; // made when it is mounted
            }
            if (settings.isOwn(folder)) {
                Files.createDirectories(folder);
            }
            FolderCheck.problem(settings, setting).ifPresent(problems::add);
        }
        if (!settings.cloud().remote().isEmpty()) {
            CloudMount.missingPart().ifPresent(problems::add);
        }
        refuse(problems);
        Path inbox = settings.path(Setting.INBOX);
        if (settings.isOwn(inbox)) {
            for (DatasetContract contract : contracts) {
                Files.createDirectories(inbox.resolve(contract.folder()));
            }
            markAsMounted(inbox);
        }
    }

    /** Makes the sentinel file by which the job knows that the inbox is there. */
    private void markAsMounted(Path inbox) throws IOException {
        String sentinel = settings.sentinel();
        if (!sentinel.isEmpty() && Files.notExists(inbox.resolve(sentinel))) {
            Files.createFile(inbox.resolve(sentinel));
        }
    }

    /** Refuses if a process could not listen where it should. */
    public static void checkPorts(List<ProcessSpec> toStart) {
        List<String> problems = new ArrayList<>();
        Map<Integer, String> taken = new HashMap<>();
        for (ProcessSpec spec : toStart) {
            for (ListenPort port : spec.ports()) {
                String other = taken.putIfAbsent(port.port(), port.setting());
                if (other != null) {
                    problems.add("port " + port.port() + " is set twice, by " + other + " and " + port.setting());
                } else if (!PortCheck.isFree(port.port())) {
                    problems.add("port %d (%s) is in use%s; free it, or set %s to another one"
                            .formatted(
                                    port.port(),
                                    spec.title(),
                                    PortCheck.holder(port.port())
                                            .map(holder -> " by " + holder)
                                            .orElse(""),
                                    port.setting()));
                }
            }
        }
        if (!problems.isEmpty()) {
            throw Refusal.broken(String.join("\n", problems));
        }
    }

    /** Contracts of the folder are not needed once others were applied. */
    private List<DatasetContract> contracts() {
        Path folder = settings.path(Setting.DATASETS);
        if (!Files.isDirectory(folder)) {
            throw Refusal.wrongInput(Setting.DATASETS.variable() + "=" + folder
                    + ": no such folder; it holds one <dataset>.odcs.yaml for each dataset");
        }
        try {
            List<ContractReader.Document> documents = ContractReader.documents(folder);
            List<DatasetContract> contracts = ContractReader.readAll(documents);
            ContractReader.unchecked(documents).forEach(rule -> complain.accept("Warning: " + rule));
            return contracts;
        } catch (InvalidContractException e) {
            if (Files.notExists(settings.var("hdfs"))) {
                throw Refusal.wrongInput(String.valueOf(e.getMessage()));
            }
            complain.accept(e.getMessage() + "\nthe contracts that were applied before stay in force");
            return List.of();
        }
    }

    private static void refuse(List<String> problems) {
        if (!problems.isEmpty()) {
            throw Refusal.wrongInput(String.join("\n", problems));
        }
    }
}
