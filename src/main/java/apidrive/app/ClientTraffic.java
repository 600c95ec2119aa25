package apidrive.app;

import apidrive.common.config.NodeConfig;
import apidrive.http.RequestMetrics;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.limit.ClientLimits;
import apidrive.http.limit.UploadQuota;
import apidrive.http.limit.UploadRateLimit;

/** The parts that identify, limit and measure client requests. All protocols share them. */
record ClientTraffic(ClientAddresses addresses, ClientLimits limits, UploadQuota quota, UploadRateLimit rateLimit,
        RequestMetrics metrics) {

    static ClientTraffic create(NodeContext context) {
        NodeConfig config = context.config();
        ClientAddresses addresses = new ClientAddresses(config.clients().trustedProxies());
        ClientLimits limits = new ClientLimits(context.database(), config.clients().rateChunks());
        UploadQuota quota = new UploadQuota(context.database(), context.clock(), limits,
                config.timings().ratePeriod());
        return new ClientTraffic(addresses, limits, quota, new UploadRateLimit(addresses, quota),
                new RequestMetrics(context.metrics()));
    }
}
