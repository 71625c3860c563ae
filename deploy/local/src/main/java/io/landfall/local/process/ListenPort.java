package io.landfall.local.process;

import java.net.URI;

/**
 * A port that a process listens on, on loopback.
 *
 * @param port the number
 * @param setting the setting that changes it
 */
public record ListenPort(int port, String setting) {
    /** Its address, if it answers HTTP. */
    public URI http() {
        return URI.create("http://127.0.0.1:" + port);
    }
}
