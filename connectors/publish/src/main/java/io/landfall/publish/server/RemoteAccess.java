package io.landfall.publish.server;

import io.landfall.contract.internal.tls.PemText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;

/** Lets other machines read rows: only over TLS, and not as one of Landfall's own users. */
record RemoteAccess(String listen, Path certificate, Path key) {
    private static final String PEM = "tls.pem";
    private static final String RULES = """
            host all all 127.0.0.1/32 scram-sha-256
            host all landfall,bot all reject
            hostssl landfall all all scram-sha-256
            """;

    /** Writes the server's files into its folder, and returns its settings. */
    List<String> prepare(Path folder) throws IOException {
        try {
            // PostgreSQL would only warn, and serve loopback alone.
            new ServerSocket(0, 1, InetAddress.getAllByName(listen)[0]).close();
        } catch (IOException e) {
            throw new IOException("LANDFALL_POSTGRES_LISTEN=" + listen + ": is no address of this machine", e);
        }
        copyCertificate(folder);
        return List.of(
                "listen_addresses=" + listen + (List.of("0.0.0.0", "127.0.0.1").contains(listen) ? "" : ",127.0.0.1"),
                "ssl=on",
                "ssl_cert_file=" + folder.resolve(PEM).toAbsolutePath(),
                "ssl_key_file=" + folder.resolve(PEM).toAbsolutePath(),
                "hba_file="
                        + Files.writeString(folder.resolve("hba.conf"), RULES).toAbsolutePath());
    }

    /** PostgreSQL takes only a key that others can't read, so it gets a copy. Returns whether that has changed. */
    boolean copyCertificate(Path folder) throws IOException {
        String pem = read(certificate, "BEGIN CERTIFICATE", "certificate") + "\n"
                + read(key, "BEGIN (RSA |EC )?PRIVATE KEY-+\\s+M", "private key without a password");
        Path copy = folder.resolve(PEM);
        if (Files.exists(copy) && Files.readString(copy).equals(pem)) {
            return false;
        }
        Path unfinished = Files.createTempFile(folder, PEM, ".new"); // only its owner can read it
        Files.move(Files.writeString(unfinished, pem), copy, StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    private static String read(Path file, String pattern, String what) throws IOException {
        String text = Files.isReadable(file) ? PemText.read(file) : "";
        if (!Pattern.compile(pattern).matcher(text).find()) {
            throw new IOException(file + " is no readable PEM file with a " + what
                    + "; check LANDFALL_POSTGRES_CERTIFICATE and LANDFALL_POSTGRES_KEY");
        }
        return text;
    }
}
