package io.landfall.local.doctor;

import io.landfall.contract.settings.Setting;
import io.landfall.deployer.backup.Backup;
import io.landfall.deployer.health.DiskSpace;
import io.landfall.local.mount.CloudMount;
import io.landfall.local.mount.MountTable;
import io.landfall.local.system.FolderCheck;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.LocalInstallation;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the folders of the data, of the cloud and of the backups. */
final class FolderChecks {
    private static final Duration MAX_BACKUP_AGE = Duration.ofHours(36);
    private static final Pattern CACHING = Pattern.compile("fuse(\\..*)?|nfs.*|cifs|smb.*");

    private final LandfallSystem system;
    private final LocalSettings settings;

    FolderChecks(LandfallSystem system) {
        this.system = system;
        this.settings = system.settings();
    }

    Diagnosis disk() {
        Path folder = existingVar();
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            return Diagnosis.problem(
                    "disk", folder + " is no folder that this user can write; change its owner, or LANDFALL_VAR");
        }
        long free = folder.toFile().getUsableSpace();
        if (free < DiskSpace.MIN_BYTES) {
            return Diagnosis.problem(
                    "disk", folder + ": " + DiskSpace.full(free).english());
        }
        return free < DiskSpace.LOW_BYTES
                ? Diagnosis.warning("disk", folder + ": " + DiskSpace.low(free).english())
                : Diagnosis.ok("disk", MachineChecks.gigabytes(free) + " free for " + settings.var());
    }

    private Path existingVar() {
        Path folder = settings.var();
        while (!Files.exists(folder)) {
            folder = Objects.requireNonNull(folder.getParent());
        }
        return folder;
    }

    Diagnosis folders() {
        List<String> problems = new LocalInstallation(system).folderProblems();
        return problems.isEmpty()
                ? Diagnosis.ok("folders", "usable, or made at the start")
                : Diagnosis.problem("folders", String.join("\n", problems));
    }

    Diagnosis mount() throws InterruptedException {
        CloudMount cloud = settings.cloud();
        if (cloud.remote().isEmpty()) {
            return Diagnosis.ok("mount", "LANDFALL_REMOTE is not set, so Landfall mounts nothing");
        }
        Optional<String> missing = CloudMount.missingPart();
        if (missing.isPresent()) {
            return Diagnosis.problem("mount", missing.get());
        }
        try {
            if (!cloud.checkRemote(system.process(LandfallSystem.MOUNT).environment())) {
                return Diagnosis.warning(
                        "mount",
                        cloud.remote() + " does not exist yet, and the start will try to make it"
                                + "\nin object storage, make the bucket first");
            }
            return Diagnosis.ok(
                    "mount",
                    cloud.remote() + " answers, and "
                            + (cloud.isMounted() ? "is mounted" : "will be mounted at the start"));
        } catch (IOException e) {
            return Diagnosis.problem(
                    "mount",
                    cloud.remote() + " can't be listed: " + e.getMessage()
                            + "\ncheck the connection; rclone config makes the remote, or renews its login");
        }
    }

    Diagnosis settleTime() throws IOException {
        Duration settle = settings.values().duration(Setting.SETTLE);
        String time = settle.toMillis() / 1e3 + " s";
        Path inbox = settings.path(Setting.INBOX);
        if (settings.cloud().contains(inbox)) {
            return settle.toSeconds() < 10
                    ? Diagnosis.warning(
                            "settle time",
                            time + ", so an upload that pauses may look complete; remove LANDFALL_SETTLE, or set it to "
                                    + CloudMount.SETTLE)
                    : Diagnosis.ok(
                            "settle time",
                            time + "; the mount keeps a listing for "
                                    + settings.cloud().listingAge().toSeconds() + " s");
        }
        Path real = FolderCheck.problem(settings, Setting.INBOX).isEmpty() ? inbox.toRealPath() : inbox;
        Optional<String> caching = MountTable.read().typeOf(real).filter(CACHING.asMatchPredicate());
        if (caching.isEmpty()) {
            return Diagnosis.ok("settle time", time + " for a local inbox");
        }
        String text =
                time + " on " + caching.get() + "; LANDFALL_SETTLE must be longer than this mount keeps its listings";
        return settle.toSeconds() <= 60
                ? Diagnosis.warning("settle time", text + ", which is often minutes")
                : Diagnosis.ok("settle time", text);
    }

    Diagnosis backup(Instant now) throws IOException {
        if (settings.backups().isEmpty()) {
            return Diagnosis.warning("backup", "none is made; set LANDFALL_BACKUP to a folder on another disk");
        }
        Path folder = settings.backups().get();
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            return Diagnosis.problem(
                    "backup",
                    "LANDFALL_BACKUP=" + folder + " is no folder that this user can write; make it, or mount it");
        }
        Optional<Instant> newest = Backup.newest(folder);
        if (newest.isEmpty()) {
            return Diagnosis.warning("backup", "none yet in " + folder + "; the first is written soon after the start");
        }
        Duration age = Duration.between(newest.get(), now);
        String text = "the newest in " + folder + " is " + age.toHours() + " h old";
        if (age.compareTo(MAX_BACKUP_AGE) > 0) {
            return Diagnosis.problem(
                    "backup", text + "; ./landfall status shows why, ./landfall backup writes one now");
        }
        return Files.getAttribute(folder, "unix:dev").equals(Files.getAttribute(existingVar(), "unix:dev"))
                ? Diagnosis.warning("backup", text + ", but on the disk of the data; choose another disk")
                : Diagnosis.ok("backup", text);
    }
}
