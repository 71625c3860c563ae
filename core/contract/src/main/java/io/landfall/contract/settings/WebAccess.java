package io.landfall.contract.settings;

import io.landfall.contract.message.Message;
import java.net.IDN;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How people reach the web page.
 *
 * @param address where other machines open it; without one there is no login, and only this machine is served
 * @param listen the IP address that it listens on
 * @param tls the files that it serves HTTPS with
 */
public record WebAccess(Optional<URI> address, String listen, Optional<PemFiles> tls) {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final String IP_ADDRESS =
            OCTET + "(\\." + OCTET + "){3}|(\\p{XDigit}{0,4}:){2,7}\\p{XDigit}{0,4}|localhost";
    private static final String LOOPBACK = "127\\.[\\d.]+|\\[?::1]?|localhost";
    private static final Pattern HOST = Pattern.compile("(?<=^https?://)[^/:?#@\\[]++(?![^/]*@)");

    /** A certificate with its chain, and its private key. */
    public record PemFiles(Path certificate, Path key) {}

    /**
     * Reads the settings.
     *
     * @throws InvalidSettingsException naming all that is wrong with them
     */
    public static WebAccess of(Settings settings) {
        List<String> problems = new ArrayList<>();
        boolean isPublic = !settings.text(Setting.WEB_ADDRESS).isEmpty();
        Optional<URI> address = address(settings.text(Setting.WEB_ADDRESS));
        if (isPublic && address.isEmpty()) {
            problems.add("LANDFALL_WEB_ADDRESS: must be http://host:port or https://host");
        }
        String listen = Optional.of(settings.text(Setting.WEB_LISTEN))
                .filter(given -> !given.isEmpty())
                .orElse(isPublic ? "0.0.0.0" : "127.0.0.1");
        if (!listen.matches(IP_ADDRESS)) {
            problems.add("LANDFALL_WEB_LISTEN=" + listen
                    + ": must be an IP address of this machine, or 0.0.0.0 for all; the port is LANDFALL_PORT_WEB");
        } else if (!isPublic && !List.of("127.0.0.1", "localhost").contains(listen)) {
            problems.add("LANDFALL_WEB_LISTEN=" + listen
                    + ": needs LANDFALL_WEB_ADDRESS, without which the page has no login");
        }
        String certificate = settings.text(Setting.WEB_CERTIFICATE);
        String key = settings.text(Setting.WEB_KEY);
        if (certificate.isEmpty() != key.isEmpty()) {
            problems.add("LANDFALL_WEB_CERTIFICATE and LANDFALL_WEB_KEY: set both, or neither");
        }
        WebAccess access = new WebAccess(
                address,
                listen,
                key.isEmpty() ? Optional.empty() : Optional.of(new PemFiles(Path.of(certificate), Path.of(key))));
        if (!certificate.isEmpty() && !access.isHttps()) {
            problems.add("LANDFALL_WEB_CERTIFICATE: needs a LANDFALL_WEB_ADDRESS that begins with https://");
        }
        if (!problems.isEmpty()) {
            throw new InvalidSettingsException(problems);
        }
        return access;
    }

    private static Optional<URI> address(String text) {
        try {
            // Browsers send a name in another alphabet as Punycode.
            String ascii = HOST.matcher(text).replaceFirst(host -> Matcher.quoteReplacement(IDN.toASCII(host.group())));
            return Optional.of(new URI(ascii)).filter(uri -> text.matches("https?://.*") && uri.getHost() != null);
        } catch (URISyntaxException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether browsers use HTTPS, to the page itself or to a proxy before it. */
    public boolean isHttps() {
        return address.filter(uri -> uri.getScheme().equals("https")).isPresent();
    }

    /** What to mend if other machines can reach the page without encryption, or if its address has a path. */
    public Optional<Message> warning() {
        List<Message> warnings = new ArrayList<>();
        address.filter(uri -> !uri.getPath().matches("/*"))
                .map(uri ->
                        Message.of("login.sub-path").with("path", uri.getPath()).with("root", uri.resolve("/")))
                .ifPresent(warnings::add);
        unencrypted().ifPresent(warnings::add);
        return warnings.isEmpty() ? Optional.empty() : Optional.of(Message.all(warnings));
    }

    private Optional<Message> unencrypted() {
        if (tls.isPresent() || address.isEmpty()) {
            return Optional.empty();
        }
        if (isHttps()) {
            return listen.matches(LOOPBACK)
                    ? Optional.empty()
                    : Optional.of(Message.of("login.open-port").with("listen", listen));
        }
        return listen.matches(LOOPBACK) && address.get().getHost().matches(LOOPBACK)
                ? Optional.empty()
                : Optional.of(Message.of("login.plain-http"));
    }
}
