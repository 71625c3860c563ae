package io.landfall.local.system;

import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.Connections;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.ProcessTable;
import java.net.URI;
import java.util.List;
import java.util.function.Consumer;

/** Landfall on one machine: its processes, and the clients that reach them. {@link StartOrder} lists the processes. */
public final class LandfallSystem {
    /** Name of the process that restarts the others. */
    public static final String SUPERVISOR = "supervisor";

    /** Name of the deployer's process, which starts the job whenever there is none. */
    public static final String DEPLOYER = "deployer";

    /** Name of rclone's process, which only runs with a remote. */
    public static final String MOUNT = "mount";

    private final LocalSettings settings;
    private final ProcessTable table;
    private final StartOrder order;
    private final Connections connections;

    public LandfallSystem(LocalSettings settings) {
        this.settings = settings;
        this.table = new ProcessTable(
                settings.var("run"),
                settings.var("logs"),
                ProcessDefaults.javaCommand(),
                settings.home().classArchives(settings.var()));
        JsonHttpClient http = JsonHttpClient.forCommands();
        this.connections = new Connections(
                http,
                settings.port(Setting.PORT_FLINK).http(),
                settings.port(Setting.PORT_WEBHDFS).http(),
                settings.hdfs(),
                settings.bootstrapServers());
        this.order = new StartOrder(settings, table, connections, http);
    }

    /** Every process that these settings ask for, in the order of the data; they end in the opposite order. */
    public List<ProcessSpec> processes() {
        return order.wanted();
    }

    /** Every process that there can be. */
    public List<ProcessSpec> everyProcess() {
        return order.all();
    }

    /** Those that these settings have no use for. */
    List<ProcessSpec> leftOut() {
        return order.leftOut();
    }

    public ProcessSpec process(String name) {
        return everyProcess().stream()
                .filter(spec -> spec.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public ProcessTable table() {
        return table;
    }

    public LocalSettings settings() {
        return settings;
    }

    /** The clients of its Flink, HDFS and Kafka. */
    public Connections connections() {
        return connections;
    }

    public FlinkRest flink() {
        return connections.flink();
    }

    public WebHdfs webHdfs() {
        return connections.webHdfs();
    }

    public JobControl job(Consumer<String> say) {
        return connections.job(say);
    }

    public URI pageAddress() {
        return URI.create("http://127.0.0.1:" + settings.port(Setting.PORT_WEB).port() + "/");
    }

    public URI chatAddress() {
        return URI.create("http://127.0.0.1:" + settings.port(Setting.PORT_CHAT).port() + "/");
    }
}
