package io.landfall.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.login.Logins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A self-signed certificate for loopback addresses.
 *
 * @param file with the certificate and its key
 */
public record TestingCertificate(Path file, String certificate, String key) {
    /** Has OpenSSL make one. */
    public static TestingCertificate in(Path folder) throws IOException, InterruptedException {
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -days 2"
                + " -addext subjectAltName=IP:127.0.0.1,IP:127.0.0.2 -keyout key.pem -out certificate.pem";
        assertThat(new ProcessBuilder(command.split(" ", -1))
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        String certificate = Files.readString(folder.resolve("certificate.pem"));
        String key = Files.readString(folder.resolve("key.pem"));
        return new TestingCertificate(
                Files.writeString(folder.resolve("both.pem"), certificate + key), certificate, key);
    }

    /** A login as an admin writes it. The lines {@code ca}, {@code certificate} and {@code key} get their texts. */
    public Logins login(String host, String... lines) {
        StringBuilder yaml = new StringBuilder(host + ":\n");
        for (String line : lines) {
            yaml.append(
                    (line.contains(":") ? line : line + ": |\n" + (line.equals("key") ? key : certificate).indent(2))
                            .indent(2));
        }
        return Logins.of(yaml.toString());
    }
}
