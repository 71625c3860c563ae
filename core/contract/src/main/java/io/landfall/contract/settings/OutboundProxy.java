package io.landfall.contract.settings;

import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The HTTP or SOCKS 5 proxy for requests that leave the installation. Its text form has no password. */
public final class OutboundProxy {
    private static final Pattern ADDRESS =
            Pattern.compile("(http|socks5h?)://(?:([^:/\\s]+)@)?([\\w.-]+|\\[[\\p{XDigit}:.]+]):([1-9]\\d{0,4})/?");
    private static final int MAX_PORT = 65_535;
    private static final List<String> THIS_MACHINE = List.of("localhost", "127.0.0.1", "[::1]");

    private final boolean socks;
    private final String user;
    private final String host;
    private final int port;
    private final String password;
    private final List<String> exceptions;

    private OutboundProxy(Matcher address, Settings settings) {
        this.socks = !address.group(1).equals("http");
        this.user = Objects.requireNonNullElse(address.group(2), "");
        this.host = address.group(3);
        this.port = Integer.parseInt(address.group(4));
        this.password = settings.text(Setting.PROXY_PASSWORD);
        this.exceptions = settings.list(Setting.NO_PROXY).stream()
                .map(name -> name.toLowerCase(Locale.ROOT)
                        .replaceFirst("^\\*?\\.", "")
                        .replaceFirst(":\\d+$", ""))
                .toList();
    }

    /**
     * The proxy of the settings; empty if they name none.
     *
     * @throws InvalidSettingsException if its address has another form
     */
    public static Optional<OutboundProxy> of(Settings settings) {
        String text = settings.text(Setting.PROXY);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher address = ADDRESS.matcher(text);
        if (!address.matches() || Integer.parseInt(address.group(4)) > MAX_PORT) {
            // Without the value, which may contain a password.
            throw new InvalidSettingsException(List.of(Setting.PROXY.variable()
                    + ": must be http://host:port or socks5://host:port, with user@ before the host for a login;"
                    + " the password belongs in " + Setting.PROXY_PASSWORD.variable()));
        }
        return Optional.of(new OutboundProxy(address, settings));
    }

    /** Whether requests to a host go through the proxy. */
    public boolean isUsedFor(String target) {
        String name = target.toLowerCase(Locale.ROOT);
        return !THIS_MACHINE.contains(name)
                && exceptions.stream().noneMatch(direct -> name.equals(direct) || name.endsWith("." + direct));
    }

    /**
     * The proxy for sockets and HTTP clients; its name is resolved at each connection. The JDK takes a SOCKS login only from
     * the default {@link Authenticator}, so this installs one that answers this proxy alone.
     */
    public Proxy forSockets() {
        if (socks && !user.isEmpty()) {
            Authenticator.setDefault(new SocksLogin());
        }
        return new Proxy(socks ? Proxy.Type.SOCKS : Proxy.Type.HTTP, InetSocketAddress.createUnresolved(host, port));
    }

    /** The value of {@code Proxy-Authorization}, for an HTTP proxy with a login. */
    public Optional<String> authorization() {
        byte[] login = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return socks || user.isEmpty()
                ? Optional.empty()
                : Optional.of("Basic " + Base64.getEncoder().encodeToString(login));
    }

    public boolean isSocks() {
        return socks;
    }

    public String host() {
        return host;
    }

    public int port() {
        return port;
    }

    /** Empty without a login. */
    public String user() {
        return user;
    }

    public String password() {
        return password;
    }

    @Override
    public String toString() {
        return (socks ? "socks5://" : "http://") + host + ":" + port;
    }

    private final class SocksLogin extends Authenticator {
        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            boolean own = "SOCKS5".equals(getRequestingProtocol())
                    && host.equalsIgnoreCase(getRequestingHost())
                    && port == getRequestingPort();
            return own ? new PasswordAuthentication(user, password.toCharArray()) : null;
        }
    }
}
