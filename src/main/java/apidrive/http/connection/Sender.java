package apidrive.http.connection;

import java.util.Optional;

import apidrive.directory.base.secret.Secret;
import apidrive.http.RequestPath;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.limit.ClientAddressResolver;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.route.Route;
import jakarta.servlet.http.HttpServletRequest;

/**
 * What the header of a request says about its client, before any check.
 *
 * @param address        an IPv4 address or an IPv6 /56
 * @param credentialHash of the credential together with the address, because the id of an S3 key is no secret
 */
record Sender(String address, Optional<String> credentialHash) {
    /** Each kind of call from a peer counts as a client of its own, so that pings do not wait behind chunks. */
    static Sender of(HttpServletRequest request, Route row, ClientAddresses addresses) {
        String address = ClientAddressResolver.site(addresses, request);
        if (row.has(Route.Flag.PEER)) {
            return new Sender(address + RequestPath.of(request), Optional.empty());
        }
        return new Sender(address,
                AuthHeaders.unverifiedCredential(request).map(text -> Secret.hash(address + " " + text)));
    }
}
