package apidrive.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.time.Duration;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Fails a test whose own thread has computed for too long. Unlike a timeout, this also holds on a busy machine. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(MaxProcessorTime.Check.class)
public @interface MaxProcessorTime {
    int seconds();

    /** Measures plain and parameterized tests. */
    final class Check implements InvocationInterceptor {
        @Override
        public void interceptTestMethod(Invocation<Void> test, ReflectiveInvocationContext<Method> method,
                ExtensionContext context) throws Throwable {
            int seconds = method.getExecutable().getAnnotation(MaxProcessorTime.class).seconds();
            Duration before = used();
            test.proceed();
            assertThat(used().minus(before)).as("processor time").isLessThan(Duration.ofSeconds(seconds));
        }

        @Override
        public void interceptTestTemplateMethod(Invocation<Void> test, ReflectiveInvocationContext<Method> method,
                ExtensionContext context) throws Throwable {
            interceptTestMethod(test, method, context);
        }

        private static Duration used() {
            return Duration.ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
        }
    }
}
