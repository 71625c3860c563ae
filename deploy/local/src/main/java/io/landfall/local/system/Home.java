package io.landfall.local.system;

import io.landfall.deployer.Release;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.process.ClassArchives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A built tree of Landfall.
 *
 * @param root absolute path of the folder with {@code pom.xml} and {@code landfall}
 */
public record Home(Path root) {
    /** Roles that have a folder of jars of their own. */
    private static final List<String> ROLES =
            List.of("kafka", "hdfs", "flink", "report", "publish", "collect", "bot", "chat", "deployer");

    /** Makes the path absolute. */
    public Home {
        root = root.toAbsolutePath().normalize();
    }

    /** The jars of a role, as Maven laid them out. */
    public Path lib(String role) {
        return root.resolve("deploy/images").resolve(role).resolve("target/lib");
    }

    /** Folder with the jar of the local run; those that it needs are in its {@code lib}. */
    public Path launcher() {
        return root.resolve("deploy/local/target");
    }

    /** Options of the virtual machine that open the JDK's own packages to a role, as a file that {@code java} reads. */
    public Path jdkOpenings(String role) {
        String product = role.equals("report") ? "spark" : role;
        return root.resolve("deploy/images")
                .resolve(role)
                .resolve("rootfs/opt")
                .resolve(product)
                .resolve("jdk-openings");
    }

    /** Which metrics the JMX exporter exposes. */
    public Path jmxExporter() {
        return root.resolve("deploy/images/base/rootfs/opt/landfall/jmx.yml");
    }

    /** Options of the virtual machine by which Spark exposes its metrics, as a file that {@code java} reads. */
    public Path sparkMetrics() {
        return root.resolve("deploy/images/report/rootfs/opt/spark/metrics");
    }

    /** The class archives of its processes. They are in the folder of the data if the tree is read-only. */
    public ClassArchives classArchives(Path var) {
        Path target = root.resolve("target");
        return new ClassArchives((Files.isWritable(target) ? target : var).resolve("class-archives"));
    }

    /** Which code the optimising compiler leaves out. */
    Path compilerDirectives() {
        return root.resolve("deploy/local/compiler-directives.json");
    }

    /** How the processes write their logs. */
    public Path logPattern() {
        return root.resolve("deploy/local/log4j2.properties");
    }

    /** The settings file of the admin; may be missing. */
    public Path envFile() {
        return root.resolve(".env");
    }

    /** One folder a dataset with sample files. */
    public Path samples() {
        return root.resolve("samples");
    }

    /** Folder with the jar of the streaming job. */
    public Path jobTarget() {
        return root.resolve("flink-job/target");
    }

    public Path jobJar() throws IOException {
        return Release.newestIn(jobTarget());
    }

    /** Refuses if a role's jars are not there. */
    public void checkBuilt() throws IOException {
        for (String role : ROLES) {
            if (!Files.isDirectory(lib(role))) {
                throw Refusal.broken("no jars in " + lib(role) + "; run ./landfall build");
            }
        }
        jobJar();
    }
}
