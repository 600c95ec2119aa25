package apidrive.api.objects;

import java.util.Map;

import apidrive.app.TestNode;

/** Runs a node in its own JVM with a limited heap. Prints its URL, and exits when standard input closes. */
final class SmallHeap {
    private SmallHeap() {
    }

    public static void main(String[] arguments) throws Exception {
        TestNode node = TestNode.start(Map.of("cache-bytes", "0"));
        System.out.println(node.uri(""));
        System.out.flush();
        while (System.in.read() >= 0) {
            // wait until the parent process closes the pipe
        }
        node.close();
        System.exit(0);
    }
}
