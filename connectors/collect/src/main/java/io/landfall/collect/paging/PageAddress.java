package io.landfall.collect.paging;

import io.landfall.collect.handover.ObstacleException;
import io.landfall.contract.internal.runtime.UrlText;
import io.landfall.contract.message.Message;
import io.landfall.contract.source.ApiSource;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.utils.URIUtils;

/** Makes the addresses of further pages. They have the scheme and host of the contract, and keep its variables for secrets. */
final class PageAddress {
    /** Servers write these unescaped; braces must never become variables. */
    private static final Pattern UNSAFE = Pattern.compile("[ \"<>\\\\^`{|}]");

    private PageAddress() {}

    static String withCursor(String first, String parameter, String cursor) {
        List<String> query = new ArrayList<>(parameters(first));
        query.removeIf(each -> name(each).equals(parameter) || name(each).equals(UrlText.encode(parameter)));
        query.add(UrlText.encode(parameter) + "=" + UrlText.encode(cursor));
        return first.split("\\?", 2)[0] + "?" + String.join("&", query);
    }

    /** The address that a page names, perhaps relative to its own. */
    static String linked(String current, String link) throws ObstacleException {
        URI base = URI.create(escape(current));
        URI next;
        try {
            next = URIUtils.resolve(base, escape(link));
        } catch (IllegalArgumentException e) {
            throw new ObstacleException(Message.of("collect.page-elsewhere").with("host", base.getAuthority()));
        }
        // A server behind a proxy often writes http:// for https://, or leaves out the port.
        int port = base.getPort() < 0 ? (base.getScheme().equals("https") ? 443 : 80) : base.getPort();
        if (!base.getHost().equalsIgnoreCase(next.getHost()) || (next.getPort() >= 0 && next.getPort() != port)) {
            throw new ObstacleException(Message.of("collect.page-elsewhere").with("host", base.getAuthority()));
        }
        List<String> query = new ArrayList<>(parameters("?" + Objects.requireNonNullElse(next.getRawQuery(), "")));
        for (String own : parameters(current)) {
            if (own.contains("{" + ApiSource.SECRET)) {
                query.removeIf(each -> name(each).equals(name(own)));
                query.add(own);
            }
        }
        String path = next.getRawPath().equals(base.getRawPath())
                ? current.split("\\?", 2)[0]
                : base.getScheme() + "://" + base.getRawAuthority() + next.getRawPath();
        return query.isEmpty() ? path : path + "?" + String.join("&", query);
    }

    private static List<String> parameters(String address) {
        String[] parts = address.split("\\?", 2);
        return parts.length < 2 || parts[1].isEmpty() ? List.of() : List.of(parts[1].split("&", -1));
    }

    private static String name(String parameter) {
        return parameter.split("=", 2)[0];
    }

    private static String escape(String address) {
        return UNSAFE.matcher(address).replaceAll(sign -> UrlText.encode(sign.group()));
    }
}
