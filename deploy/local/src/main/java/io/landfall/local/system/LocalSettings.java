package io.landfall.local.system;

import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.OutboundProxy;
import io.landfall.contract.settings.RetiredSettings;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.contract.settings.WebAccess;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.mount.CloudMount;
import io.landfall.local.process.ListenPort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings of the local run: the environment, and {@code .env} for what the environment leaves out. All paths are
 * absolute; relative ones start at the tree's root.
 */
public final class LocalSettings {
    /** The token that bot and local chat agree on when there is no real one. */
    public static final String CHAT_TOKEN = "local";

    /** The one user of the local chat. */
    public static final String CHAT_USER = "1001";

    /** Ends the name of a variable that names a file with a secret. */
    private static final String FILE = "_FILE";

    private final Home home;
    private final Map<String, String> environment;
    private final Settings settings;

    private LocalSettings(Home home, Map<String, String> environment, Settings settings) {
        this.home = home;
        this.environment = environment;
        this.settings = settings;
    }

    /**
     * Reads the settings of a tree.
     *
     * @throws Refusal with one line for each wrong setting
     */
    public static LocalSettings load(Home home, Map<String, String> processEnvironment) throws IOException {
        return of(home, Environment.read(home, processEnvironment).variables());
    }

    /**
     * Settings that come from this environment alone, for a system beside the admin's own.
     *
     * @throws Refusal with one line for each wrong setting
     */
    public static LocalSettings of(Home home, Map<String, String> variables) {
        Map<String, String> environment = new TreeMap<>(variables);
        environment.keySet().removeIf(name -> !name.startsWith("LANDFALL_"));
        new Environment(home, environment)
                .derivedDefaults()
                .forEach((setting, value) -> environment.merge(
                        setting.variable(), value, (given, derived) -> given.isBlank() ? derived : given));
        environment.replaceAll((name, value) ->
                namesFile(name) && !value.isEmpty() ? home.root().resolve(value).toString() : value);
        try {
            LocalSettings settings = new LocalSettings(home, environment, Settings.of(environment));
            settings.checkLoopback();
            settings.web(); // refuses wrong settings before anything starts
            settings.postgresTls();
            OutboundProxy.of(settings.settings);
            return settings;
        } catch (InvalidSettingsException e) {
            throw Refusal.wrongInput(String.valueOf(e.getMessage()));
        }
    }

    /** A line for each setting that is ignored. */
    public List<String> warnings() {
        return RetiredSettings.warnings(environment);
    }

    public Home home() {
        return home;
    }

    /** Folder of all data. */
    public Path var() {
        return path(Setting.VAR);
    }

    /** A folder below {@link #var()}. */
    public Path var(String folder) {
        return var().resolve(folder);
    }

    /** A path, absolute. */
    public Path path(Setting setting) {
        return home.root().resolve(settings.path(setting)).normalize();
    }

    /** Whether a folder lies below {@link #var()}, so that it is the launcher's to make. */
    public boolean isOwn(Path folder) {
        return folder.startsWith(var()) && !cloud().contains(folder);
    }

    /** The cloud folder that Landfall mounts itself. */
    public CloudMount cloud() {
        return new CloudMount(settings, var());
    }

    /** The folder of the daily backups. */
    public Optional<Path> backups() {
        return Optional.of(settings.text(Setting.BACKUP))
                .filter(text -> !text.isEmpty())
                .map(home.root()::resolve);
    }

    /** All values; their paths may be relative. */
    public Settings values() {
        return settings;
    }

    public ListenPort port(Setting setting) {
        return new ListenPort(settings.count(setting), setting.variable());
    }

    /** Port that answers commands which only read. */
    public ListenPort commandPort() {
        return port(Setting.PORT_COMMANDS);
    }

    /** Port of the NameNode's RPC, from the HDFS root. */
    public ListenPort nameNodePort() {
        return new ListenPort(hdfs().getPort(), Setting.HDFS.variable());
    }

    /** Port of the Kafka broker, from the bootstrap servers. */
    public ListenPort brokerPort() {
        String servers = bootstrapServers();
        return new ListenPort(
                Integer.parseInt(servers.substring(servers.lastIndexOf(':') + 1)), Setting.KAFKA.variable());
    }

    public URI hdfs() {
        return settings.uri(Setting.HDFS);
    }

    /** Where the broker is reached. */
    public String bootstrapServers() {
        return settings.text(Setting.KAFKA);
    }

    /** Name of the file that proves that the inbox is there; empty: none does. */
    public String sentinel() {
        String name = settings.text(Setting.SENTINEL);
        return name.equals("none") ? "" : name;
    }

    /** Whether there is the token of a real bot. */
    public boolean usesTelegram() {
        return !settings.text(Setting.TELEGRAM_TOKEN).isEmpty();
    }

    /** Whether the local chat takes the place of Telegram. With a public address it does only if it was started by name. */
    public boolean usesLocalChat() {
        return !usesTelegram() && (settings.text(Setting.WEB_ADDRESS).isEmpty() || Files.exists(var("run/chat.pid")));
    }

    private static boolean namesFile(String variable) {
        return variable.endsWith(FILE)
                || Stream.of(
                                Setting.WEB_CERTIFICATE,
                                Setting.WEB_KEY,
                                Setting.POSTGRES_CERTIFICATE,
                                Setting.POSTGRES_KEY)
                        .anyMatch(setting -> setting.variable().equals(variable));
    }

    /** Address, certificate and key with which PostgreSQL serves other machines; empty if it serves none. */
    List<String> postgresTls() {
        String listen = settings.text(Setting.POSTGRES_LISTEN);
        if (listen.isEmpty()) {
            return List.of();
        }
        if (!listen.matches("\\d{1,3}(\\.\\d{1,3}){3}|(\\p{XDigit}{0,4}:){2,7}\\p{XDigit}{0,4}")) {
            throw Refusal.wrongInput(
                    "LANDFALL_POSTGRES_LISTEN=" + listen
                            + ": must be an IP address of this machine, or 0.0.0.0 for all; the port is LANDFALL_PORT_POSTGRES");
        }
        boolean hasOwn = !(settings.text(Setting.POSTGRES_CERTIFICATE) + settings.text(Setting.POSTGRES_KEY)).isEmpty();
        List<String> all = List.of(
                listen,
                settings.text(hasOwn ? Setting.POSTGRES_CERTIFICATE : Setting.WEB_CERTIFICATE),
                settings.text(hasOwn ? Setting.POSTGRES_KEY : Setting.WEB_KEY));
        if (all.contains("")) {
            throw Refusal.wrongInput(
                    "LANDFALL_POSTGRES_LISTEN: needs LANDFALL_POSTGRES_CERTIFICATE and LANDFALL_POSTGRES_KEY");
        }
        return all;
    }

    /** How people reach the web page. */
    public WebAccess web() {
        return WebAccess.of(settings);
    }

    /** Whether the settings name admins who log in through Telegram. */
    public boolean hasTelegramAdmins() {
        return usesTelegram() && !settings.list(Setting.TELEGRAM_ALLOW).isEmpty();
    }

    /** Whether the bot has a recipient of reports. */
    public boolean deliversReports() {
        return usesLocalChat()
                || hasTelegramAdmins()
                || (usesTelegram() && !settings.list(Setting.TELEGRAM_CHATS).isEmpty());
    }

    public boolean exposesMetrics() {
        return settings.text(Setting.METRICS).equals("on");
    }

    /** How much the processes log. */
    public String logLevel() {
        return settings.text(Setting.LOG_LEVEL);
    }

    /** How many parallel instances of each stage there are. */
    public int parallelism() {
        return settings.count(Setting.PARALLELISM);
    }

    /** What every part may know: all settings but those of the local run itself and the secrets. */
    public Map<String, String> forParts() {
        Map<String, String> variables = new TreeMap<>();
        for (Setting setting : Setting.values()) {
            boolean own = setting == Setting.VAR
                    || setting == Setting.METRICS
                    || setting == Setting.REMOTE_OPTIONS
                    || setting == Setting.LOG_LEVEL
                    || setting.name().startsWith("PORT_");
            if (!own && setting.kind() != Setting.Kind.SECRET) {
                variables.put(setting.variable(), value(setting));
            }
        }
        return variables;
    }

    /** What the bot may know besides: its secrets, or the local chat's address in their place. */
    public Map<String, String> forBot() {
        Map<String, String> variables = new TreeMap<>(forParts());
        variables.putAll(secretFiles());
        for (Setting others : List.of(
                Setting.POSTGRES_PASSWORD, Setting.CASSANDRA_PASSWORD, Setting.API_SECRETS, Setting.TOPIC_LOGINS)) {
            variables.remove(others.variable() + FILE);
        }
        if (hasOwnRows()) {
            variables.putAll(ofOwnRows());
        }
        if (hasOwnBotDatabase()) {
            variables.put(Setting.BOT_DATABASE.variable(), ownDatabase("bot") + "?user=bot");
            variables.put(Setting.BOT_DATABASE_PASSWORD.variable() + FILE, password("bot"));
        }
        for (Setting own : List.of(Setting.PORT_WEB, Setting.PORT_FLINK)) { // it listens on one, and links to the other
            variables.put(own.variable(), value(own));
        }
        variables.put(
                Setting.WEBHDFS.variable(),
                "http://127.0.0.1:" + port(Setting.PORT_WEBHDFS).port());
        if (usesLocalChat()) {
            variables.put(Setting.TELEGRAM_TOKEN.variable(), CHAT_TOKEN);
            variables.put(
                    Setting.TELEGRAM_API.variable(),
                    "http://127.0.0.1:" + port(Setting.PORT_CHAT).port());
            variables.put(Setting.TELEGRAM_ALLOW.variable(), CHAT_USER);
            variables.put(Setting.TELEGRAM_CHATS.variable(), CHAT_USER);
        } else if (!usesTelegram()) { // the user of an earlier local chat stays logged in
            variables.put(Setting.TELEGRAM_ALLOW.variable(), Files.isDirectory(var("chat")) ? CHAT_USER : "");
        }
        return variables;
    }

    /** Like {@link #forBot}, but with the secrets as they were given, since their files are written at the start. */
    public Map<String, String> forBotBeforeStart() {
        Map<String, String> variables = forBot();
        variables.keySet().removeIf(name -> name.endsWith(FILE));
        environment.forEach(variables::putIfAbsent);
        return variables;
    }

    /** Whether the local run has a PostgreSQL of its own. */
    boolean usesOwnDatabase() {
        return hasOwnRows() || hasOwnBotDatabase();
    }

    /** Whether current rows are in that PostgreSQL. */
    public boolean hasOwnRows() {
        return settings.text(Setting.POSTGRES).isEmpty();
    }

    private boolean hasOwnBotDatabase() {
        return settings.text(Setting.BOT_DATABASE).isEmpty();
    }

    /** What the publisher may know: where rows and database are, and the password of the latter. */
    Map<String, String> forPublisher() {
        Map<String, String> variables = new TreeMap<>();
        for (Setting setting :
                List.of(Setting.HDFS, Setting.OUTBOX, Setting.LANGUAGE, Setting.POSTGRES, Setting.POSTGRES_USER)) {
            variables.put(setting.variable(), value(setting));
        }
        variables.put(
                Setting.WEBHDFS.variable(),
                "http://127.0.0.1:" + port(Setting.PORT_WEBHDFS).port());
        variables.put(
                Setting.CASSANDRA.variable(),
                value(Setting.CASSANDRA).isEmpty()
                        ? "cassandra://127.0.0.1:"
                                + port(Setting.PORT_CASSANDRA).port()
                        : value(Setting.CASSANDRA));
        variables.putAll(secretFiles(Setting.CASSANDRA));
        if (hasOwnRows()) {
            variables.putAll(ofOwnRows());
            variables.put(Setting.POSTGRES_USER.variable(), "landfall");
            variables.put(Setting.POSTGRES_PASSWORD.variable() + FILE, password("landfall"));
        } else {
            variables.putAll(secretFiles(Setting.POSTGRES));
        }
        return variables;
    }

    /** What the collector may know: where its answers go, and which APIs it may ask. */
    Map<String, String> forCollector() {
        Map<String, String> variables = new TreeMap<>(secretFiles(Setting.API_SECRETS));
        variables.putAll(secretFiles(Setting.TOPIC_LOGINS));
        variables.putAll(secretFiles(Setting.PROXY_PASSWORD));
        for (Setting setting :
                List.of(Setting.HDFS, Setting.KAFKA, Setting.API_HOSTS, Setting.PROXY, Setting.NO_PROXY)) {
            variables.put(setting.variable(), value(setting));
        }
        for (Setting port : List.of(Setting.PORT_SAMPLE_APIS, Setting.PORT_REGISTRY)) {
            variables.merge(
                    Setting.API_HOSTS.variable(),
                    "127.0.0.1:" + port(port).port(),
                    (given, own) -> given.isEmpty() ? own : given + "," + own);
        }
        variables.put(
                Setting.WEBHDFS.variable(),
                "http://127.0.0.1:" + port(Setting.PORT_WEBHDFS).port());
        return variables;
    }

    /** Where rows can be asked for, and the password for that. */
    private Map<String, String> ofOwnRows() {
        return Map.of(
                Setting.POSTGRES.variable(),
                ownDatabase("landfall"),
                Setting.POSTGRES_READER_PASSWORD.variable() + FILE,
                password("reader"));
    }

    private String ownDatabase(String name) {
        return "jdbc:postgresql://127.0.0.1:" + port(Setting.PORT_POSTGRES).port() + "/" + name;
    }

    /** The file with the password of a user of that PostgreSQL, which makes it when it starts. */
    private String password(String user) {
        return var("postgres/" + user + "-password").toString();
    }

    /** What the commands need in another process: all that was set, with files in the place of secrets. */
    Map<String, String> forCommands() {
        Map<String, String> variables = new TreeMap<>(secretFiles());
        for (Setting setting : Setting.values()) {
            if (setting.kind() != Setting.Kind.SECRET && isGiven(setting.variable())) {
                variables.put(setting.variable(), value(setting));
            }
        }
        return variables;
    }

    /** Those secrets whose names begin with that of a setting. */
    private Map<String, String> secretFiles(Setting of) {
        Map<String, String> variables = secretFiles();
        variables.keySet().removeIf(name -> !name.startsWith(of.variable()));
        return variables;
    }

    private Map<String, String> secretFiles() {
        Map<String, String> variables = new TreeMap<>();
        for (Setting setting : Setting.values()) {
            if (setting.kind() == Setting.Kind.SECRET && isGiven(setting.variable())) {
                variables.put(setting.variable() + FILE, secret(setting).toString());
            } else if (setting.kind() == Setting.Kind.SECRET && isGiven(setting.variable() + FILE)) {
                variables.put(setting.variable() + FILE, environment.get(setting.variable() + FILE));
            }
        }
        return variables;
    }

    private boolean isGiven(String variable) {
        return !environment.getOrDefault(variable, "").isBlank();
    }

    private Path secret(Setting setting) {
        return var("secrets").resolve(setting.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /**
     * Puts secrets into files that only this user can read, since other programs show the variables of a process. Several
     * processes are prepared at the same time, while others read theirs.
     */
    synchronized void writeSecrets() throws IOException {
        for (Setting setting : Setting.values()) {
            if (setting.kind() == Setting.Kind.SECRET && isGiven(setting.variable())) {
                writeSecret(secret(setting), environment.getOrDefault(setting.variable(), ""));
            }
        }
    }

    static void writeSecret(Path file, String secret) throws IOException {
        Path folder = Files.createDirectories(file.getParent());
        Path written = Files.createTempFile(
                folder, ".new", "", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(written, secret);
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private String value(Setting setting) {
        if (setting.kind() == Setting.Kind.PATH) {
            return path(setting).toString();
        }
        String given = environment.getOrDefault(setting.variable(), "").strip();
        return given.isEmpty() ? setting.defaultValue() : given;
    }

    private void checkLoopback() {
        List<String> problems = new ArrayList<>();
        cloud().settingProblem().ifPresent(problems::add);
        URI root = hdfs();
        if (!"hdfs".equals(root.getScheme())
                || !"127.0.0.1".equals(root.getHost())
                || root.getPort() < 1
                || root.getPath().length() < 2) {
            problems.add(Setting.HDFS.variable() + "=" + root
                    + ": the local run has an HDFS of its own; must be hdfs://127.0.0.1:<port>/<folder>");
        }
        if (!bootstrapServers().matches("127\\.0\\.0\\.1:[1-9]\\d{0,4}")) {
            problems.add(Setting.KAFKA.variable() + "=" + bootstrapServers()
                    + ": the local run has a broker of its own; must be 127.0.0.1:<port>");
        }
        if (!List.of("on", "off").contains(settings.text(Setting.METRICS))) {
            problems.add(Setting.METRICS.variable() + "=" + settings.text(Setting.METRICS) + ": must be on or off");
        }
        if (!problems.isEmpty()) {
            throw Refusal.wrongInput(String.join("\n", problems));
        }
    }
}
