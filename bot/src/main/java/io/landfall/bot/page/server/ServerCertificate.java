package io.landfall.bot.page.server;

import io.landfall.contract.internal.tls.PemText;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.WebAccess;
import io.landfall.contract.text.FileErrors;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves HTTPS with the files of a certificate, and takes a renewed one without a restart. */
final class ServerCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(ServerCertificate.class);

    private final WebAccess.PemFiles files;
    private final SslContextFactory.Server tls = new SslContextFactory.Server();
    private List<X509Certificate> served;

    /**
     * Reads the files.
     *
     * @throws InvalidSettingsException if they can't be used
     */
    ServerCertificate(WebAccess.PemFiles files) {
        this.files = files;
        this.served = chain();
        tls.setKeyStore(store(served));
        tls.setKeyStorePassword(""); // the store exists only in memory
    }

    ServerConnector connector(Server server, HttpConfiguration http) {
        http.addCustomizer(new SecureRequestCustomizer(false)); // OwnPagesOnly checks the host, and names the right one
        return new ServerConnector(server, tls, new HttpConnectionFactory(http));
    }

    /** Files that can't be used, as in the middle of a renewal, leave the present certificate in place. */
    synchronized void renew() {
        try {
            List<X509Certificate> chain = chain();
            if (!chain.equals(served)) {
                KeyStore store = store(chain);
                tls.reload(factory -> factory.setKeyStore(store));
                served = chain;
                LOG.info(
                        "the web page has a new certificate, valid until {}",
                        chain.get(0).getNotAfter().toInstant());
            }
        } catch (Exception e) { // Jetty declares no narrower type
            LOG.warn("the web page keeps its certificate: {}", e.getMessage());
        }
    }

    synchronized X509Certificate served() {
        return served.get(0);
    }

    private List<X509Certificate> chain() {
        List<X509Certificate> chain = new ArrayList<>();
        for (Object block : blocks(Setting.WEB_CERTIFICATE, files.certificate())) {
            if (block instanceof X509CertificateHolder certificate) {
                try {
                    chain.add(new JcaX509CertificateConverter().getCertificate(certificate));
                } catch (GeneralSecurityException e) {
                    throw wrong(Setting.WEB_CERTIFICATE, files.certificate(), "is damaged: " + e.getMessage());
                }
            }
        }
        if (chain.isEmpty()) {
            throw wrong(
                    Setting.WEB_CERTIFICATE,
                    files.certificate(),
                    "has no line BEGIN CERTIFICATE; name a PEM file such as fullchain.pem");
        }
        return chain;
    }

    private KeyStore store(List<X509Certificate> chain) {
        PrivateKeyInfo encoded = blocks(Setting.WEB_KEY, files.key()).stream()
                .map(block -> block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block)
                .filter(PrivateKeyInfo.class::isInstance)
                .map(PrivateKeyInfo.class::cast)
                .findFirst()
                .orElseThrow(() -> wrong(
                        Setting.WEB_KEY,
                        files.key(),
                        "has no private key without a password; name a PEM file such as privkey.pem"));
        try {
            PrivateKey key = KeyFactory.getInstance(chain.get(0).getPublicKey().getAlgorithm())
                    .generatePrivate(new PKCS8EncodedKeySpec(encoded.getEncoded()));
            checkPair(key, chain.get(0));
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("web", key, new char[0], chain.toArray(X509Certificate[]::new));
            return store;
        } catch (GeneralSecurityException | IOException e) {
            throw wrong(
                    Setting.WEB_KEY,
                    files.key(),
                    "does not fit " + files.certificate()
                            + ", which must have the key's certificate first and then its chain (" + e.getMessage()
                            + ")");
        }
    }

    private static void checkPair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(certificate.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(certificate.getEncoded());
        if (!signature.verify(signed)) {
            throw new GeneralSecurityException("it is another key");
        }
    }

    private static List<Object> blocks(Setting setting, Path file) {
        try (PEMParser parser = new PEMParser(new StringReader(PemText.read(file)))) {
            List<Object> blocks = new ArrayList<>();
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                blocks.add(block);
            }
            return blocks;
        } catch (IOException e) {
            throw wrong(setting, file, "can't be read: " + FileErrors.describe(e));
        } catch (DecoderException e) {
            throw wrong(setting, file, "is damaged: " + e.getMessage());
        }
    }

    private static InvalidSettingsException wrong(Setting setting, Path file, String problem) {
        return new InvalidSettingsException(List.of(setting.variable() + "=" + file + ": " + problem));
    }
}
