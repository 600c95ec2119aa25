package apidrive.app;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.SettingGroup;
import apidrive.common.config.Settings;
import apidrive.common.job.Futures;
import apidrive.common.problem.HelpPage;
import apidrive.common.sql.Outage;
import apidrive.postgres.database.NodeDatabase;
import com.google.common.base.Throwables;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a node together with the web application.
 *
 * <p>In a container a node waits for its database as long as it takes, and answers 503 until it has started. When it
 * cannot start for another reason, such as a failed migration, it answers 503 until the application is started again.
 * With the context parameter {@link #FAIL_FAST} the web application fails to start instead.
 */
public final class NodeListener implements ServletContextListener {
    /** Context parameter: {@code true} for a process that serves nothing but the node. */
    public static final String FAIL_FAST = "apidrive.fail-fast";
    private static final Logger LOG = LoggerFactory.getLogger(NodeListener.class);
    private static final Duration UNLIMITED = Duration.ofDays(36_500);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final int STOP_ATTEMPTS = 200;
    private static final long STOP_MILLIS = 100;
    private static final long RETRY_MILLIS = 5_000;

    private final Supplier<NodeConfig> config;
    private final Duration startTimeout;
    private final NodeFilter filter = new NodeFilter();
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    /**
     * The node starts on its own thread. On a container's thread, libraries would leave thread-local values that keep
     * this application's classes in memory.
     */
    private Thread startThread;
    private volatile Node node;

    /** Called by the container. The node reads its settings from the process. */
    public NodeListener() {
        this(ConfigReader::ofProcess, START_TIMEOUT);
    }

    /** Without {@link #FAIL_FAST}, the listener delays the container's start by at most {@code startTimeout}. */
    NodeListener(Supplier<NodeConfig> config, Duration startTimeout) {
        this.config = config;
        this.startTimeout = startTimeout;
    }

    /** Returns null until the node has started. */
    Node node() {
        return node;
    }

    @Override
    public void contextInitialized(ServletContextEvent event) {
        ServletContext context = event.getServletContext();
        // The node uses no sessions of the container. To find one, Jetty would copy the Cookie field for each invalid
        // character, and Tomcat would keep a buffer for each place in that field. Either can fill the heap.
        context.setSessionTrackingModes(Set.of());
        boolean isFailFast = Boolean.parseBoolean(context.getInitParameter(FAIL_FAST));
        startThread = new Thread(() -> start(isFailFast), "apidrive-start");
        startThread.start();
        try {
            started.get((isFailFast ? UNLIMITED : startTimeout).toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException _) {
            LOG.warn("The node has not started yet. Requests are answered 503 until it has. {}",
                    HelpPage.hint(HelpPage.FAILED_START));
        } catch (ExecutionException e) {
            if (isFailFast) {
                throw Futures.cause(e);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        FilterRegistration.Dynamic registration = context.addFilter("node", filter);
        registration.setAsyncSupported(true);
        registration.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, "/*");
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        try {
            for (int i = 0; startThread.isAlive() && i < STOP_ATTEMPTS; i++) {
                startThread.interrupt();
                startThread.join(STOP_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (node != null) {
            node.close();
        }
        releaseClasses();
    }

    private void start(boolean isFailFast) {
        try {
            NodeConfig settings = config.get();
            warnOfIgnored(settings.settings());
            node = isFailFast ? Node.start(settings, NodeDatabase.START_WAIT) : startWithRetries(settings);
            filter.open(node);
            started.complete(null);
        } catch (Exception | Error e) {
            filter.setUnavailableReason("the node could not start; its log says why");
            logFailure(e, isFailFast);
            if (!isFailFast) {
                LOG.warn(HelpPage.hint(e instanceof ConfigException ? SettingGroup.GENERAL_PAGE
                        : HelpPage.FAILED_START));
            }
            started.completeExceptionally(e);
        }
    }

    private static void warnOfIgnored(Settings settings) {
        settings.removedSettings().forEach(setting -> LOG.warn(setting.warning()));
        if (!settings.ignoredVariables().isEmpty()) {
            LOG.warn("These variables are ignored, because they are not settings of API Drive: {}",
                    String.join(", ", settings.ignoredVariables()));
        }
    }

    /** A stack trace would hide a message for the operator. With {@link #FAIL_FAST}, the process prints it. */
    private static void logFailure(Throwable failure, boolean isFailFast) {
        boolean isForOperator = failure instanceof IllegalStateException || failure instanceof ConfigException;
        String cause = String.valueOf(Throwables.getRootCause(failure).getMessage());
        if (!isForOperator || !String.valueOf(failure.getMessage()).contains(cause)) {
            LOG.error("The node did not start. {}", failure.getMessage(), failure);
            return;
        }
        LOG.debug("the failed start", failure);
        if (!isFailFast) {
            LOG.error("The node did not start. {}", failure.getMessage());
        }
    }

    /** Starts the node, and retries if the database goes down during the start. */
    private static Node startWithRetries(NodeConfig settings) throws InterruptedException {
        while (true) {
            try {
                return Node.start(settings, UNLIMITED);
            } catch (RuntimeException e) {
                if (!Outage.logIfOutage(e)) {
                    throw e;
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    /** Removes the JVM's references to this application's classes, so that the container can unload them. */
    @SuppressWarnings("ReferenceEquality")  // a class loader has only its identity
    private static void releaseClasses() {
        if (NodeListener.class.getClassLoader() == ClassLoader.getSystemClassLoader()) {
            return;
        }
        DriveApplication.removeLogFilter();
        for (Driver driver : Collections.list(DriverManager.getDrivers())) {
            if (driver.getClass().getClassLoader() == NodeListener.class.getClassLoader()) {
                try {
                    DriverManager.deregisterDriver(driver);
                } catch (SQLException e) {
                    LOG.warn("could not deregister the JDBC driver", e);
                }
            }
        }
    }
}
