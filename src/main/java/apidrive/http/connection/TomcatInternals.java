package apidrive.http.connection;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import jakarta.servlet.ServletResponse;
import jakarta.servlet.ServletResponseWrapper;

/** Reaches Tomcat's own objects by reflection, because the WAR is not compiled against them. Thread-safe. */
final class TomcatInternals {
    private static final String TOMCAT_RESPONSE = "org.apache.catalina.connector.ResponseFacade";
    /** The members of Tomcat's classes that the node uses, below {@code org.apache}, by what fails without them. */
    private static final Map<String, String> TOMCAT_MEMBERS = Map.of(
            "aborted answers may look complete, and uploads with Expect may fail", """
                    catalina.connector.ResponseFacade#response catalina.connector.Response#getCoyoteResponse
                    coyote.Response#action coyote.ActionCode#ACK coyote.ActionCode#CLOSE_NOW
                    coyote.ContinueResponseTiming#ALWAYS""",
            "Tomcat's connectionTimeout ends paused transfers", """
                    coyote.Response#hook coyote.http11.Http11Processor#socketWrapper
                    tomcat.util.net.SocketWrapperBase#setReadTimeout
                    tomcat.util.net.SocketWrapperBase#setWriteTimeout""",
            "requests with many header fields can occupy the processors", """
                    coyote.Response#getRequest coyote.Request#getMimeHeaders tomcat.util.http.MimeHeaders#size""",
            "clients can fill the log", "catalina.WebResourceRoot#setCachingAllowed",
            "HTTP/2 uploads of unknown length fail", """
                    coyote.Response#hook coyote.http2.StreamProcessor#stream coyote.http2.Stream#isActive""",
            "uploads by older versions of boto3 hang", """
                    coyote.Response#hook coyote.http11.Http11Processor#socketWrapper
                    coyote.http11.Http11Processor#outputBuffer coyote.http11.Http11Processor#request
                    coyote.http11.Http11OutputBuffer#ackSent coyote.Request#expectation
                    tomcat.util.net.SocketWrapperBase#write tomcat.util.net.SocketWrapperBase#flush""");
    private static final Map<MemberName, Method> METHODS = new ConcurrentHashMap<>();
    private static final Map<MemberName, Field> FIELDS = new ConcurrentHashMap<>();

    private record MemberName(Class<?> type, String name) {
    }

    private TomcatInternals() {
    }

    /** Returns one sentence for each function that does not work with these classes of Tomcat. */
    static List<String> faults(ClassLoader tomcat) {
        List<String> faults = new ArrayList<>();
        new TreeMap<>(TOMCAT_MEMBERS).forEach((effect, members) -> {
            List<String> missing = Stream.of(members.split("\\s")).filter(member -> !exists(tomcat, member)).toList();
            if (!missing.isEmpty()) {
                faults.add("Without " + String.join(", ", missing) + ", " + effect + ".");
            }
        });
        return faults;
    }

    private static boolean exists(ClassLoader tomcat, String member) {
        String[] names = member.split("#");
        try {
            return Stream.<Class<?>>iterate(tomcat.loadClass("org.apache." + names[0]), Objects::nonNull,
                    Class::getSuperclass).anyMatch(type -> Stream.<Member[]>of(type.getDeclaredFields(),
                    type.getDeclaredMethods()).flatMap(Stream::of).anyMatch(one -> one.getName().equals(names[1])));
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }

    static boolean isTomcat(ServletResponse response) {
        return unwrap(response).getClass().getName().equals(TOMCAT_RESPONSE);
    }

    static void runTomcatAction(ServletResponse response, String action) throws IOException {
        try {
            Object coyote = coyoteResponse(response);
            ClassLoader tomcat = coyote.getClass().getClassLoader();
            Class<?> actions = tomcat.loadClass("org.apache.coyote.ActionCode");
            Object parameter = !action.equals("ACK") ? null
                    : tomcat.loadClass("org.apache.coyote.ContinueResponseTiming").getField("ALWAYS").get(null);
            coyote.getClass().getMethod("action", actions, Object.class)
                    .invoke(coyote, actions.getField(action).get(null), parameter);
        } catch (ReflectiveOperationException e) {
            throw new IOException("Tomcat did not run the action " + action, e);
        }
    }

    static Object coyoteResponse(ServletResponse response) throws ReflectiveOperationException {
        return call(field(unwrap(response), "response"), "getCoyoteResponse");
    }

    static Object call(Object owner, String method) throws ReflectiveOperationException {
        MemberName key = new MemberName(owner.getClass(), method);
        if (!METHODS.containsKey(key)) {
            METHODS.put(key, key.type().getMethod(method));
        }
        return METHODS.get(key).invoke(owner);
    }

    static Object field(Object owner, String name) throws ReflectiveOperationException {
        MemberName key = new MemberName(owner.getClass(), name);
        if (!FIELDS.containsKey(key)) {
            FIELDS.put(key, findField(key.type(), name));
        }
        return FIELDS.get(key).get(owner);
    }

    private static Field findField(Class<?> owner, String name) throws NoSuchFieldException {
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name) && field.trySetAccessible()) {
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(name);
    }

    static ServletResponse unwrap(ServletResponse response) {
        return response instanceof ServletResponseWrapper wrapper ? unwrap(wrapper.getResponse()) : response;
    }
}
