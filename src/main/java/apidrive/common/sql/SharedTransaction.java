package apidrive.common.sql;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Set;
import javax.sql.DataSource;

/** Lends an open transaction to a library that wants to open, commit and close connections itself. */
final class SharedTransaction {
    private static final Set<String> IGNORED = Set.of("setAutoCommit", "commit", "close");

    private SharedTransaction() {
    }

    /** Returns a source whose connections all stand for {@code connection}, and can neither commit nor close it. */
    static DataSource of(Connection connection) {
        Connection shared = proxy(Connection.class, (proxy, method, arguments) ->
                IGNORED.contains(method.getName()) ? null : call(connection, method, arguments));
        return proxy(DataSource.class, (proxy, method, arguments) ->
                method.getName().equals("getConnection") ? shared : call(connection, method, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(SharedTransaction.class.getClassLoader(), new Class<?>[] {type},
                handler));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
