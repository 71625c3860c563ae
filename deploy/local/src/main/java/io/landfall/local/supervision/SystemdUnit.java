package io.landfall.local.supervision;

import java.nio.file.Path;

/**
 * The unit by which a user's systemd runs {@code ./landfall serve}.
 *
 * @param root the built tree
 * @param javaHome the Java that runs it; empty for that on the search path, which outlives updates
 * @param searchPath where rclone and LibreOffice are found
 */
public record SystemdUnit(Path root, String javaHome, String searchPath) {

    /** The content of {@code landfall.service}. */
    public String text() {
        // Through env, because systemd refuses some characters in the path of a program.
        return """
        # Written by ./landfall install. The settings are in .env beside the script.
        [Unit]
        Description=Landfall
        StartLimitIntervalSec=0

        [Service]
        Type=exec
        ExecStart=/usr/bin/env bash %s serve
        Environment=%s %s
        SyslogIdentifier=landfall
        Restart=on-failure
        RestartSec=5
        # Only the supervisor gets SIGTERM. It writes a savepoint, and then ends the others.
        KillMode=mixed
        TimeoutStopSec=300
        # The supervisor restarts a process that the kernel killed for lack of memory.
        OOMPolicy=continue
        LimitNOFILE=65536

        [Install]
        WantedBy=default.target
        """.formatted(
                        quoted(root.resolve("landfall").toString().replace("$", "$$")),
                        quoted("JAVA_HOME=" + javaHome),
                        quoted("PATH=" + searchPath));
    }

    /** One word, as systemd.syntax(7) wants it, with no specifier in it. */
    private static String quoted(String word) {
        return '"'
                + word.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("%", "%%")
                + '"';
    }
}
