package io.landfall.local.mount;

import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.runtime.UrlText;
import io.landfall.contract.settings.OutboundProxy;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.process.Probe;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The mount of {@code LANDFALL_REMOTE}. The processes reach it through a link that leads nowhere while nothing is mounted, so that
 * they never write into the empty folder below the mount.
 */
public final class CloudMount {
    /** Name of that link in the folder of the data. */
    public static final String LINK = "cloud";

    /** The settle time unless one is set. */
    public static final String SETTLE = "30s";

    private static final Pattern REMOTE = Pattern.compile("[\\p{L}\\w.][\\p{L}\\w.+@ -]*:.*");

    /** The job gives up on an unreadable file after 15 s if its folder can still be listed, so an outage must show before. */
    private static final Duration MAX_LISTING_AGE = Duration.ofSeconds(10);

    private static final int LISTINGS_PER_SETTLE = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private final Settings settings;
    private final Path var;

    public CloudMount(Settings settings, Path var) {
        this.settings = settings;
        this.var = var;
    }

    /** Such as {@code yandex:landfall}; empty if Landfall mounts nothing. */
    public String remote() {
        return settings.text(Setting.REMOTE);
    }

    /** What is wrong with the setting. Its value is not repeated, since a connection string may contain a password. */
    public Optional<String> settingProblem() {
        return remote().isEmpty() || (REMOTE.matcher(remote()).matches() && !remote().contains("://"))
                ? Optional.empty()
                : Optional.of(Setting.REMOTE.variable()
                        + ": must be <remote>:<folder>, such as yandex:landfall; rclone config makes a remote");
    }

    /** What this machine lacks for a mount. */
    public static Optional<String> missingPart() {
        if (Program.find("rclone").isEmpty() || fusermount().isEmpty()) {
            return Optional.of(Setting.REMOTE.variable()
                    + " needs rclone and FUSE; install them: sudo apt-get install rclone fuse3");
        }
        return Files.isWritable(Path.of("/dev/fuse"))
                ? Optional.empty()
                : Optional.of(
                        "this user can't open /dev/fuse; run sudo modprobe fuse, and check the permissions of the device");
    }

    private static Optional<Program> fusermount() {
        return Program.find("fusermount3", "fusermount");
    }

    /** Whether a path of the settings is in the cloud folder. */
    public boolean contains(Path path) {
        return !remote().isEmpty() && path.startsWith(var.resolve(LINK));
    }

    private Path point() {
        return var.resolve("rclone/mount");
    }

    private Path cache() {
        return var.resolve("rclone/cache");
    }

    /** Files that were written and are not in the cloud yet. */
    public PendingUploads uploads() {
        return new PendingUploads(cache());
    }

    /** Contents that were set aside so that no file is lost. {@link #removeLocalFiles} leaves them. */
    public KeptCopies kept() {
        return new KeptCopies(var.resolve("kept"));
    }

    /** A guard for one life of the process that mounts. */
    public UploadGuard guard(ProcessSpec mount) {
        return new UploadGuard(uploads(), new RcloneFiles(remote(), options(), mount), kept());
    }

    /** How long rclone keeps a listing: a file that still grows is seen to grow within the settle time. */
    public Duration listingAge() {
        return Collections.min(
                List.of(MAX_LISTING_AGE, settings.duration(Setting.SETTLE).dividedBy(LISTINGS_PER_SETTLE)));
    }

    public List<String> command() {
        return rclone(
                "mount",
                remote(),
                point().toString(),
                "--dir-cache-time=" + listingAge().toMillis() + "ms",
                "--attr-timeout=" + Math.min(1_000, listingAge().toMillis()) + "ms",
                "--poll-interval=0",
                "--use-server-modtime", // otherwise each listing of object storage costs a request for each file
                "--vfs-cache-mode=writes",
                "--vfs-write-back=1s",
                "--vfs-cache-max-age=5m",
                "--cache-dir=" + cache());
    }

    private List<String> rclone(String... arguments) {
        List<String> command = new ArrayList<>(List.of("rclone"));
        command.addAll(List.of(arguments));
        command.addAll(options());
        return command;
    }

    /** Runs a single command, without the options that only a mount takes. */
    private List<String> run(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = rclone(arguments);
        while (true) {
            try {
                return Program.run(command, environment, TIMEOUT);
            } catch (IOException e) {
                if (!RcloneFiles.dropUnknown(command, String.valueOf(e.getMessage()))) {
                    throw e;
                }
            }
        }
    }

    private List<String> options() {
        // The processes try again themselves, and report an outage only when rclone does.
        List<String> options =
                new ArrayList<>(List.of("--contimeout=10s", "--low-level-retries=3", "--ask-password=false"));
        Pattern.compile("\\s+")
                .splitAsStream(settings.text(Setting.REMOTE_OPTIONS))
                .filter(word -> !word.isEmpty())
                .forEach(options::add);
        return options;
    }

    /** The variables by which rclone uses the proxy of the settings, and options that older versions would refuse as flags. */
    public Map<String, String> environment() {
        Map<String, String> variables = new TreeMap<>(proxyVariables());
        variables.put("RCLONE_YANDEX_UPLOAD_WAIT", "2s");
        return variables;
    }

    /** The remote's type in rclone's configuration, such as {@code yandex}; empty if it is not listed there. */
    public String type(Map<String, String> environment) throws IOException, InterruptedException {
        String name = remote().substring(0, remote().indexOf(':') + 1);
        return run(environment, "listremotes", "--long").stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(name.length()).strip().split("\\s", 2)[0])
                .findFirst()
                .orElse("");
    }

    private Map<String, String> proxyVariables() {
        return OutboundProxy.of(settings)
                .map(proxy -> {
                    String login = proxy.user().isEmpty()
                            ? ""
                            : UrlText.encode(proxy.user()) + ":" + UrlText.encode(proxy.password()) + "@";
                    String address = proxy.toString().replace("://", "://" + login);
                    return Map.of(
                            "HTTP_PROXY", address, "HTTPS_PROXY", address, "NO_PROXY", settings.text(Setting.NO_PROXY));
                })
                .orElse(Map.of());
    }

    /**
     * Lists the remote without the mount.
     *
     * @return whether its folder exists; the first start makes it
     * @throws IOException with rclone's reason
     */
    public boolean checkRemote(Map<String, String> environment) throws IOException, InterruptedException {
        try {
            run(environment, "lsd", remote(), "--retries=1");
            return true;
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).endsWith("directory not found")) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Cleans up after the last rclone, and makes the mount point and the link.
     *
     * @throws IOException also if uploads are left and the cloud does not answer
     */
    public void prepare(ProcessSpec mount) throws IOException, InterruptedException {
        if (remote().isEmpty()) {
            throw Refusal.wrongInput("there is nothing to mount; set " + Setting.REMOTE.variable());
        }
        unmount();
        new RecoverCache(uploads(), new RcloneFiles(remote(), options(), mount), kept()).run();
        Files.createDirectories(point());
        if (!Files.isSymbolicLink(var.resolve(LINK))) {
            Files.createSymbolicLink(var.resolve(LINK), var.relativize(point()).resolve("inbox/.."));
        }
    }

    /**
     * Makes inbox and outbox where they are missing. A new inbox gets a folder for each dataset.
     *
     * @param sentinel name of the sentinel file; empty for none
     * @throws IOException while nothing is mounted, or the cloud does not answer
     */
    public void makeFolders(String sentinel, List<String> datasets) throws IOException {
        if (!isMounted()) {
            throw new IOException("rclone has not mounted " + remote());
        }
        Path inbox = point().resolve("inbox");
        boolean isNew = Files.notExists(inbox);
        CloudFolder.makeLasting(inbox);
        CloudFolder.makeLasting(point().resolve("outbox"));
        for (String dataset : isNew ? datasets : List.<String>of()) {
            CloudFolder.makeLasting(inbox.resolve(dataset));
        }
        if (!sentinel.isEmpty() && Files.notExists(inbox.resolve(sentinel))) {
            Files.writeString(inbox.resolve(sentinel), "Landfall watches this folder.\n");
        }
    }

    /** Asks the kernel, because a dead mount fails every access. */
    public boolean isMounted() throws IOException {
        return Files.isDirectory(var.resolve("rclone"))
                && MountTable.read()
                        .types()
                        .containsKey(var.resolve("rclone").toRealPath().resolve("mount"));
    }

    /** Reads the attributes of the mount's root, which rclone has without asking the cloud. */
    public Probe probe() {
        return Probe.blocking(() -> isMounted() && Files.isDirectory(point()));
    }

    /** Detaches the mount, even while files in it are open. */
    public void unmount() throws IOException, InterruptedException {
        if (isMounted()) {
            fusermount()
                    .orElseThrow(() -> new IOException("there is no fusermount3; install fuse3"))
                    .run("-uz", point().toString());
        }
    }

    /** Removes what is on this machine, and nothing in the cloud. */
    public void removeLocalFiles() throws IOException, InterruptedException {
        unmount();
        Files.deleteIfExists(point()); // fails for a mount, so that the next line can't enter one
        FolderTree.remove(var.resolve("rclone"));
        if (Files.isSymbolicLink(var.resolve(LINK))) {
            Files.delete(var.resolve(LINK));
        }
    }
}
