package io.landfall.collect.http;

import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.TextTemplate;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Secrets that contracts may name, each for one host, so that no contract can send it elsewhere. */
public final class ApiSecrets {
    private static final Pattern LINE = Pattern.compile("([a-z][a-z0-9_-]*)@([^=\\s]+)=(.+)");

    private final Map<String, Secret> secrets;

    private ApiSecrets(Map<String, Secret> secrets) {
        this.secrets = Map.copyOf(secrets);
    }

    private record Secret(String host, String value) {}

    /**
     * Reads secrets from lines such as {@code weather@api.example.com=12ab34}.
     *
     * @throws InvalidSettingsException if a line has another form
     */
    public static ApiSecrets of(String lines) {
        Map<String, Secret> secrets = new HashMap<>();
        for (String line : lines.lines().map(String::strip).toList()) {
            Matcher secret = LINE.matcher(line);
            if (secret.matches()) {
                secrets.put(secret.group(1), new Secret(secret.group(2), secret.group(3)));
            } else if (!line.isEmpty()) {
                throw new InvalidSettingsException(List.of(Setting.API_SECRETS.variable()
                        + ": each line must be <name>@<host>=<secret>, such as weather@api.example.com=12ab34"));
            }
        }
        return new ApiSecrets(secrets);
    }

    /** Whether a text has variables for secrets. */
    static boolean isIn(String text) {
        return text.contains("{" + ApiSource.SECRET);
    }

    /** A text of an API without the secrets that it repeats. */
    String hidden(String text) {
        String hidden = text;
        for (Secret secret : secrets.values()) {
            hidden = hidden.replace(secret.value(), "…")
                    .replace(URLEncoder.encode(secret.value(), StandardCharsets.UTF_8), "…");
        }
        return hidden;
    }

    /**
     * Puts secrets in place of their variables.
     *
     * @param host that the text is sent to
     * @param written how a secret is written there
     */
    String fill(String text, String host, UnaryOperator<String> written) throws RefusedException {
        TextTemplate template = new TextTemplate(text);
        for (String variable : template.variables()) {
            if (secret(variable, host) == null) {
                String name = variable.substring(ApiSource.SECRET.length());
                throw new RefusedException(Message.of("collect.no-secret")
                        .with("name", name)
                        .with("host", host)
                        .with("setting", Setting.API_SECRETS.variable()));
            }
        }
        return template.fill(variable -> {
            Secret secret = secret(variable, host);
            return secret == null ? "" : written.apply(secret.value());
        });
    }

    private @org.jspecify.annotations.Nullable Secret secret(String variable, String host) {
        Secret secret = secrets.get(variable.substring(ApiSource.SECRET.length()));
        return secret != null && secret.host().equalsIgnoreCase(host) ? secret : null;
    }
}
