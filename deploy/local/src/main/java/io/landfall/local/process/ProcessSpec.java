package io.landfall.local.process;

import io.landfall.contract.internal.rest.RestMarks;
import io.landfall.contract.liveness.Heartbeat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One process as it is declared: everything that is needed to start it, and how to know that it does its work.
 *
 * @param name its name in commands, logs and the process table
 * @param title what it is, for people
 * @param libs folders whose jars are its class path
 * @param mainClass what runs
 * @param jvm options of the virtual machine
 * @param arguments arguments of the main class
 * @param environment its whole environment
 * @param folder its working folder, last on its class path, with its generated configuration
 * @param ports where it listens
 * @param after names of the processes that must be ready before it is started
 * @param preparation what is done before
 * @param readiness how to know that it does its work
 * @param patience how long it may take to become ready
 * @param probe how to know that it still answers
 * @param restarts names of the processes that must start anew when it does
 * @param program its whole command if it is not written in Java; otherwise empty
 */
public record ProcessSpec(
        String name,
        String title,
        List<Path> libs,
        String mainClass,
        List<String> jvm,
        List<String> arguments,
        Map<String, String> environment,
        Path folder,
        List<ListenPort> ports,
        Set<String> after,
        Preparation preparation,
        Readiness readiness,
        Duration patience,
        Probe probe,
        Set<String> restarts,
        List<String> program,
        Priority priority) {

    public ProcessSpec {
        libs = List.copyOf(libs);
        jvm = List.copyOf(jvm);
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
        ports = List.copyOf(ports);
        after = Set.copyOf(after);
        restarts = Set.copyOf(restarts);
        program = List.copyOf(program);
    }

    /** Its folder for temporary files, which is empty at each start. */
    public Path temporary() {
        return temporary(folder);
    }

    /** The folder for temporary files in a working folder. */
    public static Path temporary(Path folder) {
        return folder.resolve("tmp");
    }

    public static Declaration named(String name, String title) {
        return new Declaration(name, title);
    }

    /** The command that starts another main class from the same jars, such as a formatter of its storage. */
    public List<String> command(String java, String otherMain, List<String> otherArguments) {
        List<String> command = new ArrayList<>(List.of(java, "-Dlandfall.process=" + name));
        command.addAll(jvm);
        command.add("-cp");
        List<String> classpath = new ArrayList<>();
        libs.forEach(lib -> classpath.add(lib + "/*"));
        classpath.add(folder.toString()); // last, since the class path of an archive has only jars
        command.add(String.join(":", classpath));
        command.add(otherMain);
        command.addAll(otherArguments);
        return command;
    }

    public List<String> command(String java) {
        return program.isEmpty() ? command(java, mainClass, arguments) : program;
    }

    /** A declaration in the making; reads as one sentence a line. */
    public static final class Declaration {
        private final String name;
        private final String title;
        private final List<Path> libs = new ArrayList<>();
        private String mainClass = "";
        private final List<String> arguments = new ArrayList<>();
        private final List<String> jvm = new ArrayList<>();
        private final Map<String, String> environment = new TreeMap<>();
        private Path folder = Path.of("");
        private final List<ListenPort> ports = new ArrayList<>();
        private final Set<String> after = new TreeSet<>();
        private Preparation preparation = Preparation.NONE;
        private Readiness readiness = Readiness.STARTED;
        private Duration patience = Duration.ofSeconds(60);
        private Probe probe = Probe.NONE;
        private Set<String> restarts = Set.of();
        private List<String> program = List.of();
        private Priority priority = Priority.NORMAL;

        private Declaration(String name, String title) {
            this.name = name;
            this.title = title;
        }

        public Declaration jars(Path lib) {
            libs.add(lib);
            return this;
        }

        /** What runs, and its arguments. */
        public Declaration main(String main, String... args) {
            mainClass = main;
            arguments.addAll(List.of(args));
            return this;
        }

        /** Adds arguments of the main class. */
        public Declaration arguments(List<String> more) {
            arguments.addAll(more);
            return this;
        }

        /** Adds options of the virtual machine. */
        public Declaration jvm(List<String> options) {
            jvm.addAll(options);
            return this;
        }

        /** Adds options of the virtual machine. */
        public Declaration jvm(String... options) {
            return jvm(List.of(options));
        }

        public Declaration environment(Map<String, String> variables) {
            environment.putAll(variables);
            return this;
        }

        /** Its working folder, last on its class path. */
        public Declaration folder(Path path) {
            folder = path;
            return this;
        }

        public Declaration listens(ListenPort... listenPorts) {
            ports.addAll(List.of(listenPorts));
            return this;
        }

        /** Which processes must be ready before it is started. */
        public Declaration after(String... names) {
            after.addAll(List.of(names));
            return this;
        }

        /** What is done before it is started. */
        public Declaration prepare(Preparation step) {
            preparation = step;
            return this;
        }

        /** How to know that it does its work, and how long that may take. */
        public Declaration readyWhen(Readiness check, Duration within) {
            readiness = check;
            patience = within;
            return this;
        }

        /** How to know that it still answers. */
        public Declaration probe(Probe check) {
            probe = check;
            return this;
        }

        /** Probes it by its {@link Heartbeat}. Needs its folder. */
        public Declaration heartbeat() {
            Path file = temporary(folder).resolve("heartbeat");
            return jvm("-D" + Heartbeat.FILE + "=" + file).probe(Probe.heartbeat(file));
        }

        /** Lets it rest while it has no work. Needs its folder. */
        public Declaration mayRest() {
            return jvm("-D" + RestMarks.FOLDER + "=" + folder);
        }

        /** Which process must start anew when this one does. */
        public Declaration restarts(String other) {
            restarts = Set.of(other);
            return this;
        }

        /** What runs instead of a main class. */
        public Declaration program(List<String> command) {
            program = command;
            return this;
        }

        public Declaration priority(Priority share) {
            priority = share;
            return this;
        }

        public ProcessSpec build() {
            return new ProcessSpec(
                    name,
                    title,
                    libs,
                    mainClass,
                    jvm,
                    arguments,
                    environment,
                    folder,
                    ports,
                    after,
                    preparation,
                    readiness,
                    patience,
                    probe,
                    restarts,
                    program,
                    priority);
        }
    }
}
