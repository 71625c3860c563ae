package io.landfall.collect.http;

import io.landfall.collect.login.Login;
import io.landfall.contract.settings.OutboundProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.auth.CredentialsProviderBuilder;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.util.Timeout;

/** The HTTP client for each way to a host: direct or through the proxy, with or without the check of its address. */
final class Routes implements AutoCloseable {
    private static final int MAX_HEADER_LENGTH = 64 << 10;
    private static final int MAX_HEADERS = 500;

    /** Each dataset has one at most. */
    private static final int MAX_CONNECTIONS = 10_000;

    private final Optional<OutboundProxy> proxy;
    private final Timeout timeout;
    private final Map<Route, CloseableHttpClient> clients = new ConcurrentHashMap<>();

    Routes(Optional<OutboundProxy> proxy, Duration timeout) {
        this.proxy = proxy;
        this.timeout = Timeout.of(timeout);
    }

    private record Route(boolean listed, Optional<OutboundProxy> proxy, Optional<Login> login) {}

    /** The proxy that requests to a host go through. */
    Optional<OutboundProxy> proxyFor(String host) {
        return proxy.filter(each -> each.isUsedFor(host));
    }

    /**
     * The client for a host.
     *
     * @param listed whether the admin allows it in a private network
     */
    CloseableHttpClient to(String host, boolean listed, Optional<Login> login) {
        return clients.computeIfAbsent(new Route(listed, proxyFor(host), login), this::client);
    }

    private CloseableHttpClient client(Route route) {
        PoolingHttpClientConnectionManagerBuilder connections = connections();
        HttpClientBuilder client = HttpClients.custom()
                .setUserAgent("Landfall")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement();
        route.login().ifPresent(login -> connections.setTlsSocketStrategy(new DefaultClientTlsStrategy(login.tls())));
        OutboundProxy through = route.proxy().orElse(null);
        if (through == null) {
            connections.setDnsResolver(route.listed() ? SystemDefaultDnsResolver.INSTANCE : new PublicAddresses());
        } else if (through.isSocks()) {
            connections
                    .setDnsResolver(new ResolvedByProxy())
                    .setDefaultSocketConfig(SocketConfig.custom()
                            .setSoTimeout(timeout)
                            .setSocksProxyAddress(through.forSockets().address())
                            .build());
        } else {
            HttpHost host = new HttpHost(through.host(), through.port());
            // Some proxies close each connection after its reply without announcing it.
            client.setProxy(host).setConnectionReuseStrategy((request, response, context) -> false);
            if (!through.user().isEmpty()) {
                client.setDefaultCredentialsProvider(CredentialsProviderBuilder.create()
                        .add(
                                new AuthScope(host),
                                through.user(),
                                through.password().toCharArray())
                        .build());
            }
        }
        return client.setConnectionManager(connections.build()).build();
    }

    private PoolingHttpClientConnectionManagerBuilder connections() {
        return PoolingHttpClientConnectionManagerBuilder.create()
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(Http1Config.custom()
                                .setMaxLineLength(MAX_HEADER_LENGTH)
                                .setMaxHeaderCount(MAX_HEADERS)
                                .build())
                        .build())
                .setMaxConnTotal(MAX_CONNECTIONS)
                .setMaxConnPerRoute(MAX_CONNECTIONS)
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(timeout)
                        .setSocketTimeout(timeout)
                        .build());
    }

    private static final class ResolvedByProxy extends SystemDefaultDnsResolver {
        @Override
        public List<InetSocketAddress> resolve(String host, int port) {
            return List.of(InetSocketAddress.createUnresolved(host, port));
        }
    }

    @Override
    public void close() throws IOException {
        for (CloseableHttpClient client : clients.values()) {
            client.close();
        }
    }
}
