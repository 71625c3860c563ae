package io.landfall.collect.http;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.apache.hc.client5.http.DnsResolver;

/**
 * Finds hosts on the internet, and refuses those in private networks. The connection goes to the very address that was
 * checked, so that a name can't mean another host a moment later.
 */
final class PublicAddresses implements DnsResolver {
    private static final int BYTE = 0xFF;

    /** A host whose address is not public. */
    static final class NotPublicException extends UnknownHostException {
        private static final long serialVersionUID = 1L;

        private NotPublicException(String host) {
            super(host);
        }
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress[] addresses = InetAddress.getAllByName(host);
        for (InetAddress address : addresses) {
            if (!isPublic(address)) {
                throw new NotPublicException(host);
            }
        }
        return addresses;
    }

    @Override
    public String resolveCanonicalHostname(String host) {
        return host;
    }

    /** Whether an address is one on the internet. Those that stand for an address inside another one are none. */
    static boolean isPublic(InetAddress address) {
        if (address.isLoopbackAddress()
                || address.isAnyLocalAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress()
                || address.isMulticastAddress()) {
            return false;
        }
        byte[] bytes = address.getAddress();
        int first = bytes[0] & BYTE;
        int second = bytes[1] & BYTE;
        return address instanceof Inet4Address
                ? isPublic4(first, second, bytes[2] & BYTE)
                // Of 2000::/3, without 2001::/23 (Teredo and others) and 2002::/16 (6to4).
                : first >> 5 == 1 && !(first == 0x20 && (second == 2 || (second == 1 && (bytes[2] & BYTE) < 2)));
    }

    private static boolean isPublic4(int first, int second, int third) {
        boolean shared = first == 100 && second >> 6 == 1; // 100.64/10, of providers
        boolean test = (first == 198 && second >> 1 == 9) || (first == 192 && second == 0 && third == 0);
        return first != 0 && first < 240 && !shared && !test;
    }
}
